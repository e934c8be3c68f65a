package io.binnacle.encryption;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.encryption.EncryptionConfiguration.Rule;
import io.binnacle.encryption.EncryptionProvider.NamedKey;
import io.binnacle.spi.SpiException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Creates the ciphers of an [EncryptionConfiguration]. Thread-safe.
public final class EncryptionFactory {
  private static final int FINGERPRINT_DIGITS = 12;

  private final StorageResources resources;
  private final EncryptionMetrics metrics;
  private final EnvelopeMetrics envelopeMetrics;
  private final RandomGenerator random;
  private final KeyServices keyServices;

  /// Opens the key services that a configuration names.
  @FunctionalInterface
  public interface KeyServices {
    KeyService open(EncryptionProvider.KeyService provider);
  }

  /// @param random a cryptographically strong source
  public EncryptionFactory(
      StorageResources resources,
      EncryptionMetrics metrics,
      EnvelopeMetrics envelopeMetrics,
      RandomGenerator random,
      KeyServices keyServices) {
    this.keyServices = keyServices;
    this.resources = resources;
    this.metrics = metrics;
    this.envelopeMetrics = envelopeMetrics;
    this.random = random;
  }

  /// @throws SpiException when an earlier rule masks a later one
  public Encryption create(EncryptionConfiguration configuration) throws SpiException {
    return create(configuration, () -> true);
  }

  /// @param isCurrent see [Encryption#isCurrent]
  public Encryption create(EncryptionConfiguration configuration, BooleanSupplier isCurrent)
      throws SpiException {
    Map<ResourceName, List<PrefixedCiphers.Entry>> byResource = new HashMap<>();
    List<EnvelopeCipher> envelopes = new ArrayList<>();
    Map<ResourceName, Supplier<String>> writeKeys = new HashMap<>();
    Map<ResourceName, List<EncryptionProvider>> providers = new HashMap<>();
    for (Rule rule : configuration.rules()) {
      List<PrefixedCiphers.Entry> ciphers =
          rule.providers().stream().map(provider -> cipher(provider, envelopes)).toList();
      for (String text : rule.resources()) {
        ResourceName resource = ResourceName.parse(text);
        for (ResourceName earlier : List.of(resource.wholeGroup(), ResourceName.ALL)) {
          if (byResource.containsKey(earlier)) {
            throw SpiException.misconfigured(
                "resource \"" + resource + "\" is masked by earlier rule \"" + earlier + "\"");
          }
        }
        byResource.computeIfAbsent(resource, _ -> new ArrayList<>()).addAll(ciphers);
        providers.computeIfAbsent(resource, _ -> new ArrayList<>()).addAll(rule.providers());
        writeKeys.putIfAbsent(
            resource, writeKey(rule.providers().getFirst(), ciphers.getFirst().cipher()));
      }
    }
    Map<ResourceName, ValueCipher> ciphers = new HashMap<>();
    byResource.forEach(
        (resource, entries) ->
            ciphers.put(
                resource, new PrefixedCiphers(entries, "no matching prefix found", metrics)));
    envelopes.forEach(EnvelopeCipher::check);
    return new Encryption(
        resources, ciphers, envelopes, writeKeys, new EncryptionRules(providers), isCurrent);
  }

  private static Supplier<String> writeKey(EncryptionProvider provider, ValueCipher cipher) {
    if (cipher instanceof EnvelopeCipher envelope) {
      return envelope::describeCurrentKey;
    }
    String description =
        provider
                instanceof
                EncryptionProvider.LocalKeys(EncryptionAlgorithm algorithm, List<NamedKey> keys)
            ? describeKey(algorithm, keys.getFirst())
            : "no key (identity)";
    return () -> description;
  }

  private PrefixedCiphers.Entry cipher(
      EncryptionProvider provider, List<EnvelopeCipher> envelopes) {
    return switch (provider) {
      case EncryptionProvider.Identity _ -> PrefixedCiphers.Entry.of("", IdentityCipher.INSTANCE);
      case EncryptionProvider.LocalKeys(EncryptionAlgorithm algorithm, List<NamedKey> keys) ->
          PrefixedCiphers.Entry.of(
              algorithm.prefix(),
              new PrefixedCiphers(
                  keys.stream()
                      .map(
                          key ->
                              PrefixedCiphers.Entry.of(
                                  key.name() + ":",
                                  algorithm.cipher(key.secret().unsafeArray(), random)))
                      .toList(),
                  algorithm.noKeyFits(),
                  metrics));
      case EncryptionProvider.KeyService service -> {
        EnvelopeCipher cipher =
            new EnvelopeCipher(
                service, keyServices.open(service), metrics, envelopeMetrics, random);
        envelopes.add(cipher);
        yield PrefixedCiphers.Entry.of("k8s:enc:kms:v2:" + service.name() + ":", cipher);
      }
    };
  }

  /// Describes a key of the configuration. The fingerprint tells apart keys with the same name.
  private static String describeKey(
      EncryptionAlgorithm algorithm, EncryptionProvider.NamedKey key) {
    String hash =
        Sha256.hex(
            "binnacle key fingerprint " + HexFormat.of().formatHex(key.secret().unsafeArray()));
    return "the %s key %s (fingerprint %s)"
        .formatted(
            algorithm.field(), FieldError.quote(key.name()), hash.substring(0, FINGERPRINT_DIGITS));
  }
}
