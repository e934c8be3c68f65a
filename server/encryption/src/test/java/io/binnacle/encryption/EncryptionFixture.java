package io.binnacle.encryption;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Encryption by a configuration that a test writes, and values that kube-apiserver wrote.
final class EncryptionFixture {
  private static final StorageResources RESOURCES =
      new StorageResources(
          Map.of(
              "secrets", "secrets",
              "configmaps", "configmaps",
              "limitranges", "limitranges",
              "services/specs", "services",
              "deployments", "deployments.apps"));

  private static final Clock CLOCK = Clock.fixed(Instant.ofEpochSecond(1_000), ZoneOffset.UTC);

  private EncryptionFixture() {}

  static Encryption of(String yaml) throws SpiException {
    return of(yaml, new InvertingKeyService());
  }

  static Encryption of(String yaml, KeyService keys) throws SpiException {
    return of(yaml, keys, new Metrics());
  }

  static Encryption of(String yaml, KeyService keys, Metrics metrics) throws SpiException {
    try {
      EncryptionMetrics encryptionMetrics = new EncryptionMetrics(metrics.registry());
      EnvelopeMetrics envelopes = encryptionMetrics.registerEnvelopes("here", CLOCK);
      return new EncryptionFactory(
              RESOURCES, encryptionMetrics, envelopes, new SecureRandom(), _ -> keys)
          .create(
              EncryptionConfiguration.of(
                  (ObjectValue) YamlReader.parse(yaml).value(), Optional.empty()));
    } catch (MalformedException e) {
      throw SpiException.misconfigured(String.valueOf(e.getMessage()));
    }
  }

  /// Reads a file of keys and values in base64.
  static List<Entry> recorded(String file) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                Objects.requireNonNull(EncryptionFixture.class.getResourceAsStream(file)),
                StandardCharsets.UTF_8))) {
      return lines
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 2))
          .map(
              parts ->
                  new Entry(
                      Bytes.utf8(parts[0]),
                      Bytes.wrap(Base64.getDecoder().decode(parts[1])),
                      1,
                      1,
                      1,
                      0))
          .toList();
    }
  }
}
