package io.binnacle.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.server.pki.SharedStoreCa;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Checkout;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The keys below `/binnacle/` that a server reads at its start. Every later release reads these
/// bytes.
@Timeout(60)
class StoredServerKeysTest {
  private static final String AUTHORITY = "/binnacle/authority-of-leader";
  private static final String OWN_HASH =
      "sha256:d7e9892fc67113976b5b5fe9afe1f0b149603260cd3fea5b44680863dd648105";
  private static final String OTHER_HASH = "sha256:" + "0".repeat(64);

  private final SharedStore store = new SharedStore();
  @TempDir private Path data;

  @AfterEach
  void stop() {
    store.close();
  }

  private void write(String key, String value) throws Exception {
    store.state.commit(Commit.create(Bytes.utf8(key), Bytes.utf8(value)));
  }

  private String read(String key) throws Exception {
    return store
        .state
        .read(Bytes.utf8(key), ReadOptions.latest())
        .entry()
        .orElseThrow()
        .value()
        .utf8();
  }

  private void enforceAuthority(String server) throws Exception {
    StoreMember member = store.member(server);
    member.replicated = false;
    try (InputStream authority =
            Objects.requireNonNull(
                Files.newInputStream(
                    Checkout.resolve(
                        "server/cluster/src/test/resources/io/binnacle/cluster/rotation/ca.crt")));
        BackgroundTasks background = new BackgroundTasks()) {
      Files.copy(authority, Files.createDirectory(data.resolve("pki")).resolve("ca.crt"));
      SharedStoreCa.enforce(member, data, /* hasUsedStore= */ false, background);
    }
  }

  @Test
  void theLeaderWritesItsNameAndTheHashOfItsCaAsLines() throws Exception {
    enforceAuthority("a");
    assertThat(read(AUTHORITY)).isEqualTo("a\n" + OWN_HASH);
  }

  @Test
  void anyOfTheLeadersCasIsAccepted() throws Exception {
    String stored = "a\n" + OTHER_HASH + "\n" + OWN_HASH;
    write(AUTHORITY, stored);
    enforceAuthority("b");
    assertThat(read(AUTHORITY)).isEqualTo(stored);
  }

  @ParameterizedTest
  @CsvSource({"a", "b"})
  void anotherCaIsRejectedWhoeverLeads(String server) throws Exception {
    write(AUTHORITY, "a\n" + OTHER_HASH);
    assertThatThrownBy(() -> enforceAuthority(server))
        .hasMessageContaining("the store belongs to a cluster with a different CA");
    assertThat(read(AUTHORITY)).isEqualTo("a\n" + OTHER_HASH);
  }

  @Test
  void aNewServerDoesNotTakeOverAStoreThatWasFilledWithoutAServer() throws Exception {
    write("/registry/namespaces/default", "{}");
    assertThatThrownBy(() -> enforceAuthority("a")).hasMessageContaining("a different CA");
  }

  @Test
  void aCaThatIsListedAsNewReplacesTheRecordedOne() throws Exception {
    write(AUTHORITY, "a\n" + OTHER_HASH);
    Files.writeString(data.resolve("new-keys"), "ca\nsa\n");
    enforceAuthority("a");
    assertThat(read(AUTHORITY)).isEqualTo("a\n" + OWN_HASH);
  }
}
