package io.binnacle.cli.command.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.files.PemFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceAddressTest {
  @TempDir private Path data;

  private ServerHere start(String range) throws Exception {
    return ServerHere.start(
        data,
        "--store=h2",
        "--controllers=-*",
        "--scheduler=false",
        "--nodes=0",
        "--service-cluster-ip-range=" + range);
  }

  @Test
  void podsCanVerifyAServerWithAnotherRange() throws Exception {
    start("10.50.0.0/16").close();

    try (ServerHere _ = start("10.60.0.0/16")) {
      assertThat(
              PemFile.read(data.resolve("pki/apiserver.crt"))
                  .certificates()
                  .getFirst()
                  .getSubjectAlternativeNames())
          .anyMatch(name -> name.contains("10.50.0.1"))
          .anyMatch(name -> name.contains("10.60.0.1"));
    }
  }
}
