package io.binnacle.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncryptedStoreTest {
  private static final String ONE = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
  private static final String TWO = "ZmVkY2JhOTg3NjU0MzIxMGZlZGNiYTk4NzY1NDMyMTA=";
  private static final Bytes SECRET = Bytes.utf8("/registry/secrets/default/a");
  private static final Bytes PLAIN = Bytes.utf8("{\"plain\":\"value\"}");

  private final ReferenceStore backend =
      new ReferenceStore(System::nanoTime, Duration.ofMinutes(5));
  private final AtomicReference<Encryption> encryption = new AtomicReference<>();

  @BeforeEach
  void start() throws Exception {
    backend.start();
  }

  @AfterEach
  void close() {
    backend.close();
  }

  private Store store(String resource, String providers) throws Exception {
    encryption.set(
        EncryptionFixture.of(
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: ["%s"]
              providers: [%s]
            """
                .formatted(resource, providers)));
    return new EncryptedStore(backend.store(), encryption::get);
  }

  private static String keys(String provider, String... names) {
    List<String> keys =
        List.of(names).stream()
            .map(name -> "{name: " + name + ", secret: " + (name.equals("one") ? ONE : TWO) + "}")
            .toList();
    return "{" + provider + ": {keys: [" + String.join(", ", keys) + "]}}";
  }

  private static Bytes read(Store store, Bytes key) throws StorageException {
    return store.read(key, ReadOptions.latest()).entry().orElseThrow().value();
  }

  @ParameterizedTest
  @CsvSource({"aescbc", "aesgcm", "secretbox"})
  void callersSeePlainValuesOfEncryptedOnes(String provider) throws Exception {
    Store store = store("secrets", keys(provider, "one"));
    store.commit(Commit.create(SECRET, PLAIN));

    assertThat(read(store, SECRET)).isEqualTo(PLAIN);
    assertThat(read(backend.store(), SECRET).utf8())
        .startsWith("k8s:enc:" + provider + ":v1:one:")
        .doesNotContain("plain");
    assertThat(store.list(KeyRange.prefix(SECRET), ListOptions.latest()).entries())
        .extracting(Entry::value)
        .containsExactly(PLAIN);
  }

  @Test
  void anEntryThatCannotBeDecryptedMayBeKeptAsItIsStored() throws Exception {
    store("secrets", keys("aesgcm", "one")).commit(Commit.create(SECRET, PLAIN));
    Entry stored = backend.store().read(SECRET, ReadOptions.latest()).entry().orElseThrow();
    Encryption withKey = Objects.requireNonNull(encryption.get());
    store("secrets", keys("aesgcm", "two"));
    Encryption withoutKey = Objects.requireNonNull(encryption.get());

    assertThat(withKey.decryptIfPossible(stored).value()).isEqualTo(PLAIN);
    assertThat(withoutKey.decryptIfPossible(stored)).isEqualTo(stored);
  }

  @Test
  void watchesReceivePlainValues() throws Exception {
    Store store = store("secrets", keys("aesgcm", "one"));
    BlockingQueue<ChangeBatch> batches = new LinkedBlockingQueue<>();
    ChangeListener listener =
        new ChangeListener() {
          @Override
          public void changed(ChangeBatch batch) {
            batches.add(batch);
          }

          @Override
          public void ended(Optional<StorageException> cause) {}
        };
    try (var _ = store.watch(KeyRange.prefix(SECRET), 0, WatchOptions.usual(), listener)) {
      store.commit(Commit.create(SECRET, PLAIN));
      ChangeBatch batch = batches.poll(30, TimeUnit.SECONDS);
      assertThat(batch).isNotNull();
      assertThat(batch.events())
          .singleElement()
          .isInstanceOfSatisfying(
              Event.Put.class, put -> assertThat(put.entry().value()).isEqualTo(PLAIN));
    }
  }

  @Test
  void aValueIsReadUnderItsOwnKeyAlone() throws Exception {
    Store store = store("secrets", keys("aesgcm", "one"));
    store.commit(Commit.create(SECRET, PLAIN));
    Bytes other = Bytes.utf8("/registry/secrets/default/b");
    backend.store().commit(Commit.create(other, read(backend.store(), SECRET)));

    assertThat(UnreadableValue.reasonOf(read(store, other)))
        .hasValue(
            "cipher: message authentication failed; the object is encrypted with the aesgcm key"
                + " \"one\"");
  }

  @Test
  void theFirstKeyEncryptsAndAllDecrypt() throws Exception {
    Store store = store("secrets", keys("aescbc", "one"));
    store.commit(Commit.create(SECRET, PLAIN));
    store = store("secrets", keys("aescbc", "two", "one") + ", {identity: {}}");
    assertThat(read(store, SECRET)).isEqualTo(PLAIN);

    Bytes later = Bytes.utf8("/registry/secrets/default/later");
    store.commit(Commit.create(later, PLAIN));
    assertThat(read(backend.store(), later).utf8()).startsWith("k8s:enc:aescbc:v1:two:");
  }

  @Test
  void valuesFromBeforeEncryptionNeedTheIdentity() throws Exception {
    backend.store().commit(Commit.create(SECRET, PLAIN));

    assertThat(read(store("secrets", keys("aescbc", "one") + ", {identity: {}}"), SECRET))
        .isEqualTo(PLAIN);
    assertThat(UnreadableValue.reasonOf(read(store("secrets", keys("aescbc", "one")), SECRET)))
        .hasValue("no matching prefix found");
  }

  @Test
  void aValueWithoutARuleIsNotRead() throws Exception {
    store("configmaps", keys("aescbc", "one"));
    Bytes inFile =
        Bytes.reloadable(
            new byte[1],
            () -> {
              throw new IllegalStateException("read");
            });
    System.gc(); // From now on it has to be read again.
    Entry entry = new Entry(SECRET, inFile, 1, 1, 1, 0);
    assertThat(encryption.get().decrypt(entry)).isSameAs(entry);
  }

  @ParameterizedTest
  @CsvSource({
    "aescbc, no matching key was found for the provided AES transformer",
    "secretbox, no matching key was found for the provided Secretbox transformer"
  })
  void appendsMissingKeyToUpstreamMessage(String provider, String reason) throws Exception {
    store("secrets", keys(provider, "one")).commit(Commit.create(SECRET, PLAIN));
    String key = "; the object is encrypted with the " + provider + " key \"one\"";

    assertThat(UnreadableValue.reasonOf(read(store("secrets", keys(provider, "two")), SECRET)))
        .hasValue(reason + key);
    assertThat(UnreadableValue.reasonOf(read(store("configmaps", keys(provider, "two")), SECRET)))
        .hasValue("identity transformer tried to read encrypted data" + key);
  }

  @ParameterizedTest
  @CsvSource({
    "secrets, /registry/secrets/a/b, true",
    "secrets, /registry/configmaps/a/b, false",
    "'*.', /registry/services/specs/a/b, true",
    "'*.', /registry/deployments/a/b, false",
    "*.apps, /registry/deployments/a/b, true",
    "'*.*', /registry/example.com/gates/a/b, true",
    "gates.example.com, /registry/example.com/gates/b, true",
    "gates.example.com, /registry/example.com/walls/b, false",
    "'*.*', /registry/ranges/serviceips, false",
    "'*.*', /registry/masterleases/127.0.0.1, false",
    "'*.*', /binnacle/controllers-by-default, false",
  })
  void namesAndWildcardsSelectResources(String resource, String key, boolean encrypted)
      throws Exception {
    Bytes place = Bytes.utf8(key);
    store(resource, keys("aesgcm", "one")).commit(Commit.create(place, PLAIN));
    assertThat(read(backend.store(), place).utf8().startsWith("k8s:enc:")).isEqualTo(encrypted);
  }
}
