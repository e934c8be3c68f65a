package io.binnacle.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Values that kube-apiserver encrypted are read with its configuration.
class KubeApiserverValuesTest {
  private static final String CONFIGURATION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key1, secret: KEY}]}
      - resources: [configmaps]
        providers:
        - aesgcm: {keys: [{name: key1, secret: KEY}]}
      - resources: [limitranges]
        providers:
        - secretbox: {keys: [{name: key1, secret: KEY}]}
      """;

  static List<Entry> values() throws IOException {
    return EncryptionFixture.recorded("kube-apiserver.txt");
  }

  private static Encryption encryption(String secret) throws SpiException {
    byte[] key = secret.getBytes(StandardCharsets.US_ASCII);
    return EncryptionFixture.of(
        CONFIGURATION.replace("KEY", Base64.getEncoder().encodeToString(key)));
  }

  @ParameterizedTest
  @MethodSource("values")
  void areRead(Entry stored) throws Exception {
    Entry plain = encryption("0123456789abcdef0123456789abcdef").decrypt(stored);
    assertThat(JsonReader.readStored(plain.value().unsafeArray()).text("metadata", "namespace"))
        .hasValue("default");
  }

  @ParameterizedTest
  @MethodSource("values")
  void areNotReadWithAnotherKey(Entry stored) throws Exception {
    Entry unreadable = encryption("fedcba9876543210fedcba9876543210").decrypt(stored);
    assertThat(UnreadableValue.reasonOf(unreadable.value())).isPresent();
  }
}
