package io.binnacle.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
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
    backend.store().commit(Commit.create(Bytes.utf8(key), Bytes.utf8(value)));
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

  /// A client changes each object just when it is about to be written again.
  @Test
  void aRotationLosesNoWriteThatHappensMeanwhile() throws Exception {
    String two = "{name: two, secret: ZmVkY2JhOTg3NjU0MzIxMGZlZGNiYTk4NzY1NDMyMTA=}";
    Encryption first = EncryptionFixture.of(CONFIGURATION);
    Encryption both =
        EncryptionFixture.of(CONFIGURATION.replace("keys: [", "keys: [" + two + ", "));
    Encryption second = EncryptionFixture.of(CONFIGURATION.replaceAll("\\{name: one.*=}", two));
    Bytes key = Bytes.utf8("/registry/secrets/a/busy");
    // The client's server still encrypts with the first key.
    Store client = new EncryptedStore(backend.store(), () -> first);
    client.commit(Commit.create(key, PLAIN));
    AtomicInteger writes = new AtomicInteger();
    Supplier<Encryption> racing =
        () -> {
          try {
            long revision =
                client.read(key, ReadOptions.latest()).entry().orElseThrow().modRevision();
            client.commit(
                Commit.replace(key, revision, Bytes.utf8("write " + writes.incrementAndGet())));
            return both;
          } catch (StorageException e) {
            throw new AssertionError(e);
          }
        };

    assertThat(new Reencryption(backend.store(), racing).run())
        .isEqualTo(new Reencryption.Pass(0, false));
    assertThat(new Reencryption(backend.store(), () -> both).run())
        .isEqualTo(new Reencryption.Pass(1, true));
    Store afterwards = new EncryptedStore(backend.store(), () -> second);
    assertThat(afterwards.read(key, ReadOptions.latest()).entry().orElseThrow().value().utf8())
        .isEqualTo("write " + writes.get());
  }

  @Test
  void reportsThatEncryptionIsDisabled() {
    Encryption none = Encryption.none(new StorageResources(Map.of()));
    assertThatThrownBy(() -> new Reencryption(backend.store(), () -> none).run())
        .hasMessageContaining("start it with --encrypt-secrets");
  }

  @Test
  void reportsUndecryptableObjectAfterRewritingOthers() throws Exception {
    Encryption encryption = EncryptionFixture.of(CONFIGURATION);
    store("/registry/secrets/a/lost", "k8s:enc:aesgcm:v1:two:0123456789012345678901234567890");
    store("/registry/secrets/a/plain", PLAIN.utf8());

    assertThatThrownBy(() -> new Reencryption(backend.store(), () -> encryption).run())
        .hasMessage(
            "/registry/secrets/a/lost: no matching key was found for the provided AES transformer;"
                + " the object is encrypted with the aesgcm key \"two\"");
    assertThat(stored("/registry/secrets/a/plain")).startsWith("k8s:enc:aesgcm:v1:one:");
  }
}
