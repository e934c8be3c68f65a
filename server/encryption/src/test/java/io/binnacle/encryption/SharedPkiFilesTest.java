package io.binnacle.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.KeyPairFiles;
import io.binnacle.tls.PeerTls;
import io.binnacle.tls.Pki;
import io.binnacle.tls.SharedPkiFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedPkiFilesTest {
  @TempDir private Path data;

  private Path beginCluster(String name) throws Exception {
    Path pki = data.resolve(name);
    Clock clock = Clock.systemUTC();
    Pki.open(pki, List.of(), clock);
    KeyPairFiles.of(pki, PeerTls.CA).readOrCreateCa("peers", clock);
    FrontProxyTls.open(pki, clock);
    return pki;
  }

  private Path join(String name, Path cluster) throws Exception {
    Path pki = data.resolve(name);
    SharedPkiFiles.write(pki, SharedPkiFiles.read(cluster));
    return pki;
  }

  private static String secretsKey(Path pki) throws Exception {
    Path file = pki.resolve(SecretsKeyFile.NAME);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    return Files.readString(file);
  }

  @Test
  void serversOfOneClusterShareSecretsKey() throws Exception {
    Path first = beginCluster("first");
    Path earlier = join("earlier", first);
    assertThat(earlier.resolve(SecretsKeyFile.NAME)).doesNotExist();

    SecretsKeyFile.create(first);
    SecretsKeyFile.create(earlier);
    assertThat(secretsKey(earlier)).isEqualTo(secretsKey(first));
    assertThat(secretsKey(join("later", first))).isEqualTo(secretsKey(first));

    Path foreign = data.resolve("foreign");
    Pki.open(foreign, List.of(), Clock.systemUTC());
    SecretsKeyFile.create(foreign);
    assertThat(secretsKey(foreign)).isNotEqualTo(secretsKey(first));
  }
}
