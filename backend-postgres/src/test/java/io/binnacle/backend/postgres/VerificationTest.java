package io.binnacle.backend.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class VerificationTest {
  @Test
  void aRemoteDatabaseWithoutTlsNeedsAnExplicitMode(@TempDir Path folder) throws Exception {
    PostgresPlugin.Config local = TestDatabase.newSchema();
    // The same address, in a form that does not count as loopback.
    String url = local.url().replace("127.0.0.1", "[::ffff:127.0.0.1]");

    try (Servers servers = new Servers(folder)) {
      assertThatThrownBy(() -> servers.start(withUrl(local, url), "a"))
          .hasMessageContaining("sslrootcert=FILE")
          .hasMessageContaining("sslmode=disable");

      servers.start(withUrl(local, url + "&sslmode=disable"), "b");
      assertThat(TestDatabase.number(local, "SELECT count(*) FROM binnacle_state")).isOne();
    }
  }

  private static PostgresPlugin.Config withUrl(PostgresPlugin.Config config, String url) {
    return new PostgresPlugin.Config(
        url, config.passwordFile(), config.connections(), config.compactionInterval());
  }
}
