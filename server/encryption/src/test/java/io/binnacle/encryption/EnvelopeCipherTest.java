package io.binnacle.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvelopeCipherTest {
  private static final String CONFIGURATION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - kms: {apiVersion: v2, name: mine, endpoint: "unix:///mine.sock"}
      """;

  private static final Bytes KEY = Bytes.utf8("/registry/secrets/default/b");
  private static final Bytes PLAIN = Bytes.utf8("{\"plain\":\"value\"}");

  private static final String NEEDED_KEY =
      "; the object is encrypted with the key \"key-1\" of the kms provider \"mine\"";

  private final InvertingKeyService keys = new InvertingKeyService();

  private Encryption encryption() throws SpiException {
    return EncryptionFixture.of(CONFIGURATION, keys);
  }

  private static Entry stored(Encryption encryption) {
    return new Entry(KEY, encryption.encrypt(KEY, PLAIN), 1, 1, 1, 0);
  }

  @Test
  void valuesOfKubeApiserverAreRead() throws Exception {
    Entry recorded = EncryptionFixture.recorded("kube-apiserver-kms.txt").getFirst();
    Entry plain = encryption().decrypt(recorded);
    assertThat(JsonReader.readStored(plain.value().unsafeArray()).text("metadata", "name"))
        .hasValue("a");
  }

  @Test
  void anotherServerReadsValueWithOneKmsCall() throws Exception {
    Entry stored = stored(encryption());
    assertThat(stored.value().utf8()).startsWith("k8s:enc:kms:v2:mine:").doesNotContain("plain");

    Encryption other = encryption();
    assertThat(other.decrypt(stored).value()).isEqualTo(PLAIN);
    assertThat(other.decrypt(stored).value()).isEqualTo(PLAIN);
    assertThat(keys.unwrapped).hasValue(1);
  }

  @Test
  void aNewKeyOfTheServiceIsUsedAfterTheNextCheck() throws Exception {
    Encryption encryption = encryption();
    Entry before = stored(encryption);
    assertThat(encryption.outdatedValue(before)).isEmpty();

    keys.keyId = "key-2";
    encryption.checkKeyServices();
    assertThat(encryption.outdatedValue(before)).hasValue(PLAIN);
    assertThat(encryption.outdatedValue(stored(encryption))).isEmpty();
  }

  @Test
  void keepsUsingLastKeyDuringKmsOutage() throws Exception {
    Encryption encryption = encryption();
    keys.works = false;
    encryption.checkKeyServices();
    assertThat(encryption.keyServiceProblem())
        .hasValue("kmsv2 Provider mine is not healthy, error: out of order");
    Entry stored = stored(encryption);
    assertThat(encryption.decrypt(stored).value()).isEqualTo(PLAIN);
  }

  @Test
  @Timeout(30)
  void changesDoNotWaitForAServiceThatHangs() throws Exception {
    Entry stored = stored(encryption());
    Encryption other = encryption();
    keys.answers = new CountDownLatch(1);
    assertThat(UnreadableValue.reasonOf(other.decryptChange(stored).value()))
        .hasValue(
            "failed to decrypt DEK, error: the KMS plugin has not responded yet" + NEEDED_KEY);

    keys.answers.countDown();
    while (!other.decrypt(stored).value().equals(PLAIN)) {
      Thread.onSpinWait();
    }
    assertThat(keys.unwrapped).hasValue(1);
  }

  /// Returns values of which each has another key.
  private List<Entry> storedWithNewKeys(Encryption encryption, int count) {
    List<Entry> stored = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      keys.keyId = "new-" + i;
      encryption.checkKeyServices();
      stored.add(stored(encryption));
    }
    return stored;
  }

  /// Half a second for each change, or three seconds for each read, would exceed the timeout.
  @Test
  @Timeout(30)
  void aServiceThatHangsIsWaitedForOnlyOnce() throws Exception {
    List<Entry> stored = storedWithNewKeys(encryption(), 120);
    Encryption other = encryption();
    keys.answers = new CountDownLatch(1);
    try {
      assertThat(stored.subList(0, 100))
          .allMatch(
              entry -> UnreadableValue.reasonOf(other.decryptChange(entry).value()).isPresent());
      assertThat(stored.subList(100, 120))
          .allMatch(entry -> UnreadableValue.reasonOf(other.decrypt(entry).value()).isPresent());
    } finally {
      keys.answers.countDown();
    }
  }

  @Test
  @Timeout(30)
  void aServiceThatHasPassedItsCheckIsWaitedForAgain() throws Exception {
    List<Entry> stored = storedWithNewKeys(encryption(), 2);
    Encryption other = encryption();
    CountDownLatch neverAnswered = new CountDownLatch(1);
    keys.answers = neverAnswered;
    try {
      assertThat(UnreadableValue.reasonOf(other.decryptChange(stored.getFirst()).value()))
          .isPresent();
      keys.answers = new CountDownLatch(0);
      other.checkKeyServices();
      assertThat(other.decrypt(stored.getLast()).value()).isEqualTo(PLAIN);
    } finally {
      neverAnswered.countDown();
    }
  }

  /// Returns the samples of the metrics whose names begin so, after their common prefix.
  private static List<String> samples(Metrics metrics, String name) {
    String prefix = "apiserver_envelope_encryption_";
    return new String(metrics.scrape(), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith(prefix + name))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  @Test
  void theUsesOfKeysAreCountedByTheirHashes() throws Exception {
    try (Metrics metrics = new Metrics()) {
      Encryption encryption = EncryptionFixture.of(CONFIGURATION, keys, metrics);
      Entry stored = stored(encryption);
      encryption.decrypt(stored);
      encryption.decrypt(stored);

      String key =
          "{apiserver_id_hash=\"sha256:%s\",key_id_hash=\"sha256:%s\",provider_name=\"mine\""
              .formatted(Sha256.hex("here"), Sha256.hex("key-1"));
      String read = key + ",transformation_type=\"from_storage\"}";
      String written = key + ",transformation_type=\"to_storage\"}";
      assertThat(samples(metrics, ""))
          .containsExactlyInAnyOrder(
              "key_id_hash_total" + read + " 2",
              "key_id_hash_total" + written + " 1",
              "key_id_hash_last_timestamp_seconds" + read + " 1000",
              "key_id_hash_last_timestamp_seconds" + written + " 1000",
              "key_id_hash_status_last_timestamp_seconds" + key + "} 1000",
              "dek_source_cache_size{provider_name=\"mine\"} 1");
    }
  }

  @Test
  void onlyTheKeysUsedLastHaveSeries() throws Exception {
    try (Metrics metrics = new Metrics()) {
      storedWithNewKeys(EncryptionFixture.of(CONFIGURATION, keys, metrics), 101);
      for (String name : List.of("total", "last_timestamp", "status_last_timestamp")) {
        assertThat(samples(metrics, "key_id_hash_" + name))
            .hasSize(100)
            .noneMatch(sample -> sample.contains(Sha256.hex("new-0")));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"0, empty", "1025, too_long"})
  void anInvalidKeyIdIsAProblemOfTheService(int length, String error) throws Exception {
    keys.keyId = "k".repeat(length);
    try (Metrics metrics = new Metrics()) {
      assertThat(EncryptionFixture.of(CONFIGURATION, keys, metrics).keyServiceProblem())
          .hasValueSatisfying(problem -> assertThat(problem).contains("has " + length + " bytes"));
      assertThat(samples(metrics, ""))
          .containsExactly(
              "invalid_key_id_from_status_total{error=\"%s\",provider_name=\"mine\"} 1"
                  .formatted(error));
    }
  }

  @Test
  void withoutTheServiceAtTheStartNothingIsStoredInPlainText() throws Exception {
    Entry stored = stored(encryption());
    keys.works = false;
    Encryption encryption = encryption();
    assertThatThrownBy(() -> encryption.encrypt(KEY, PLAIN)).hasMessageContaining("out of order");
    assertThat(UnreadableValue.reasonOf(encryption.decrypt(stored).value()))
        .hasValue("failed to decrypt DEK, error: out of order" + NEEDED_KEY);
  }
}
