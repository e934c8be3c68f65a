package io.binnacle.backend.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.files.TextFile;
import io.binnacle.testing.Tier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.FULL)
class FailoverTest {
  @Test
  void laterLoginsDoNotTryTheFailedHostsInFrontOfThePrimary() throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    try (ServerSocket failed = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(
          new FutureTask<Void>(
              () -> {
                while (true) {
                  try (Socket _ = failed.accept()) {
                    attempts.incrementAndGet();
                  }
                }
              }));
      PostgresPlugin.Config primary = TestDatabase.newSchema();
      String url =
          primary.url().replace("//", "//127.0.0.1:" + failed.getLocalPort() + ",")
              + "&hostRecheckSeconds=-1";
      ConnectionSource source =
          new ConnectionSource(
              new PostgresPlugin.Config(
                  url, primary.passwordFile(), 2, primary.compactionInterval()),
              TextFile::read);
      source.getConnection().close();
      assertThat(attempts.getAndSet(0)).isPositive();

      source.getConnection().close();
      assertThat(attempts).hasValue(0);
    }
  }
}
