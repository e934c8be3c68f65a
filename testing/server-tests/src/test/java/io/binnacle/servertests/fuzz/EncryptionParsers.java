package io.binnacle.servertests.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.encryption.EncryptionConfiguration;
import io.binnacle.encryption.EncryptionFactory;
import io.binnacle.encryption.EncryptionMetrics;
import io.binnacle.encryption.KeyService;
import io.binnacle.encryption.StorageResources;
import io.binnacle.encryption.ValueEncryption;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// The parsers of encrypted values in the store.
final class EncryptionParsers {
  private static final Bytes KEY = Bytes.utf8("/registry/secrets/default/a");
  private static final Bytes SECRET = Bytes.utf8("{\"kind\":\"Secret\",\"apiVersion\":\"v1\"}");
  private static final String KEYS = "{keys: [{name: a, secret: " + "A".repeat(43) + "=}]}";

  private EncryptionParsers() {}

  static List<Parser> all() throws Throwable {
    return List.of(
        storedValue("aescbc", KEYS),
        storedValue("aesgcm", KEYS),
        storedValue("secretbox", KEYS),
        storedValue("kms", "{apiVersion: v2, name: a, endpoint: 'unix:///none'}"));
  }

  private static Parser storedValue(String provider, String settings) throws Throwable {
    String file =
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources: [{resources: [secrets], providers: [{%s: %s}]}]
        """
            .formatted(provider, settings);
    ObjectValue configuration = FileParsers.object(file.getBytes(UTF_8));
    EncryptionMetrics metrics = new EncryptionMetrics(new MetricRegistry());
    EncryptionFactory factory =
        new EncryptionFactory(
            new StorageResources(Map.of("secrets", "secrets")),
            metrics,
            metrics.registerEnvelopes("", Clock.systemUTC()),
            new Random(1),
            _ -> new PlainKeyService());
    ValueEncryption values =
        new ValueEncryption(
            factory.create(EncryptionConfiguration.of(configuration, Optional.empty())));
    return Parser.ofBytes(
        "stored-" + provider,
        List.of(values.encrypt(KEY, SECRET).toArray()),
        input -> values.decrypt(new Entry(KEY, Bytes.wrap(input), 1, 1, 1, 0)));
  }

  /// Encrypts nothing, so that a damaged value also brings keys of any length.
  private record PlainKeyService() implements KeyService {
    @Override
    public String currentKeyId() {
      return "1";
    }

    @Override
    public EncryptedKey wrap(Bytes dataKey) {
      return new EncryptedKey(currentKeyId(), dataKey, Map.of("a.example.com", KEY));
    }

    @Override
    public Bytes unwrap(EncryptedKey key) {
      return key.ciphertext();
    }
  }
}
