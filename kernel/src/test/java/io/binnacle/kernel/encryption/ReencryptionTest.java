package io.binnacle.kernel.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReencryptionTest {
  private static final String CONFIGURATION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aesgcm: {keys: [{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}]}
        - identity: {}
      """;

  private static final Bytes PLAIN = Bytes.utf8("{}");

  private final ReferenceStore backend =
      new ReferenceStore(System::nanoTime, Duration.ofMinutes(5));

  @BeforeEach
  void start() throws Exception {
    backend.start();
  }

  @AfterEach
  void close() {
    backend.close();
  }

  private void store(String key, String value) throws StorageException {
    var _ = backend.store().commit(Commit.create(Bytes.utf8(key), Bytes.utf8(value)));
  }

  private String stored(String key) throws StorageException {
    return backend
        .store()
        .read(Bytes.utf8(key), ReadOptions.latest())
        .entry()
        .orElseThrow()
        .value()
        .utf8();
  }

  @Test
  void onlyOutdatedObjectsAreWrittenAgain() throws Exception {
    Encryption encryption = EncryptionFixture.of(CONFIGURATION);
    store("/registry/secrets/a/plain", PLAIN.utf8());
    store("/registry/configmaps/a/plain", PLAIN.utf8());
    Reencryption reencryption = new Reencryption(backend.store(), () -> encryption);

    assertThat(reencryption.run()).isEqualTo(new Reencryption.Pass(1, true));
    assertThat(stored("/registry/secrets/a/plain")).startsWith("k8s:enc:aesgcm:v1:one:");
    assertThat(stored("/registry/configmaps/a/plain")).isEqualTo("{}");
    assertThat(reencryption.run()).isEqualTo(new Reencryption.Pass(0, true));
  }

  @Test
  void aServerThatEncryptsNothingSaysSo() {
    Encryption none = Encryption.none(new StorageResources(Map.of()));
    assertThatThrownBy(() -> new Reencryption(backend.store(), () -> none).run())
        .hasMessageContaining("start it with --encrypt-secrets");
  }

  @Test
  void oneThatCannotBeDecryptedIsNamedAfterTheOthers() throws Exception {
    Encryption encryption = EncryptionFixture.of(CONFIGURATION);
    store("/registry/secrets/a/lost", "k8s:enc:aesgcm:v1:two:0123456789012345678901234567890");
    store("/registry/secrets/a/plain", PLAIN.utf8());

    assertThatThrownBy(() -> new Reencryption(backend.store(), () -> encryption).run())
        .hasMessage(
            "/registry/secrets/a/lost: no matching key was found for the provided AES transformer");
    assertThat(stored("/registry/secrets/a/plain")).startsWith("k8s:enc:aesgcm:v1:one:");
  }
}
