package io.binnacle.kernel.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.codec.JsonReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
  void anotherServerReadsTheValueAndAsksForTheKeyOnce() throws Exception {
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
  void whileTheServiceIsOutOfOrderTheLastKeyGoesOn() throws Exception {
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
        .hasValue("failed to decrypt DEK, error: the key service has not answered yet");

    keys.answers.countDown();
    while (!other.decrypt(stored).value().equals(PLAIN)) {
      Thread.onSpinWait();
    }
    assertThat(keys.unwrapped).hasValue(1);
  }

  @Test
  void withoutTheServiceAtTheStartNothingIsStoredInPlainText() throws Exception {
    Entry stored = stored(encryption());
    keys.works = false;
    Encryption encryption = encryption();
    assertThatThrownBy(() -> encryption.encrypt(KEY, PLAIN)).hasMessageContaining("out of order");
    assertThat(UnreadableValue.reasonOf(encryption.decrypt(stored).value()))
        .hasValue("failed to decrypt DEK, error: out of order");
  }
}
