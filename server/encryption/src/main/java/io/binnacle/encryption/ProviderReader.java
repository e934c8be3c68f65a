package io.binnacle.encryption;

import static io.binnacle.apimachinery.validation.FieldType.Scalar.ANY;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.time.ConfigDuration;
import io.binnacle.apimachinery.validation.FieldType.ListOf;
import io.binnacle.apimachinery.validation.FieldType.Struct;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.encryption.EncryptionProvider.NamedKey;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.TextValue;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Reads the providers of an `EncryptionConfiguration`, with kube-apiserver's checks. Confined to
/// one thread.
final class ProviderReader {
  private static final String REDACTED = "\"REDACTED\"";

  static final Struct PROVIDER =
      Struct.of(Struct.of(ANY), "identity")
          .and(Struct.of(ANY, "apiVersion", "name", "cachesize", "endpoint", "timeout"), "kms")
          .and(
              Struct.of(new ListOf(Struct.of(ANY, "name", "secret")), "keys"),
              "aesgcm",
              "aescbc",
              "secretbox");

  private final Optional<String> keyProvider;
  private final Set<String> kmsNames = new HashSet<>();

  /// @param keyProvider the name of the `kms` provider that needs no endpoint
  ProviderReader(Optional<String> keyProvider) {
    this.keyProvider = keyProvider;
  }

  List<EncryptionProvider> read(ValidatedField list) throws SpiException {
    list.requireNonEmpty("at least one " + list.path() + " is required");
    List<EncryptionProvider> providers = new ArrayList<>();
    for (ValidatedField item : list.items()) {
      List<String> kinds = item.keys().stream().filter(PROVIDER.fields()::containsKey).toList();
      if (kinds.size() == 1) {
        providers.add(read(kinds.getFirst(), item.field(kinds.getFirst())));
      } else {
        // Without the value, which may have keys.
        item.report(
            kinds.isEmpty()
                ? "Invalid value: provider does not contain any of the expected providers: KMS,"
                    + " AESGCM, AESCBC, Secretbox, Identity"
                : "Invalid value: more than one provider specified in a single element, should"
                    + " split into different list elements");
      }
    }
    return providers;
  }

  private EncryptionProvider read(String kind, ValidatedField settings) throws SpiException {
    return switch (kind) {
      case "identity" -> new EncryptionProvider.Identity();
      case "kms" -> readKms(settings);
      default ->
          readKeys(
              settings.field("keys"), EncryptionAlgorithm.valueOf(kind.toUpperCase(Locale.ROOT)));
    };
  }

  private static EncryptionProvider readKeys(ValidatedField keys, EncryptionAlgorithm algorithm) {
    keys.requireNonEmpty("at least one keys is required");
    return new EncryptionProvider.LocalKeys(
        algorithm, keys.items().stream().flatMap(key -> readKey(key, algorithm).stream()).toList());
  }

  private static Optional<NamedKey> readKey(ValidatedField key, EncryptionAlgorithm algorithm) {
    ValidatedField name = key.field("name");
    ValidatedField secret = key.field("secret");
    name.requireText("name is a mandatory field for a key");
    if (!secret.requireText("secret is a mandatory field for a key")) {
      return Optional.empty();
    }
    byte[] bytes;
    try {
      // Go ignores line breaks.
      bytes = Base64.getDecoder().decode(secret.text().replace("\n", "").replace("\r", ""));
    } catch (IllegalArgumentException e) {
      secret.reportInvalid("secrets must be base64 encoded", REDACTED);
      return Optional.empty();
    }
    if (!algorithm.acceptsKeyOf(bytes.length)) {
      secret.reportInvalid(
          "secret is not of the expected length, got %s, expected one of [%s]"
              .formatted(bytes.length, algorithm.keyLengths()),
          REDACTED);
    }
    return Optional.of(new NamedKey(name.text(), Bytes.wrap(bytes)));
  }

  private EncryptionProvider readKms(ValidatedField kms) throws SpiException {
    if (kms.object().text("apiVersion").orElse("v1").equals("v1")) {
      throw SpiException.misconfigured(
          "KMSv1 is deprecated and will only receive security updates going forward. Use KMSv2"
              + " instead: write apiVersion: v2 in "
              + kms.path());
    }
    ValidatedField name = kms.field("name");
    name.requireText("name is a mandatory field for a provider");
    if (name.text().contains(":")) {
      name.reportInvalid("invalid KMS provider name " + name.text() + ", must not contain ':'");
    }
    if (!kmsNames.add(name.text())) {
      name.reportInvalidString(
          "duplicate KMS provider name " + name.text() + ", names must be unique");
    }
    Duration timeout = readTimeout(kms.field("timeout"));
    ValidatedField endpoint = kms.field("endpoint");
    boolean isKeyProvider =
        endpoint.text().isEmpty() && keyProvider.equals(Optional.of(name.text()));
    String socket = isKeyProvider ? "" : readEndpoint(endpoint);
    if (kms.object().has("cachesize")) {
      kms.field("cachesize").reportInvalid("cachesize is not supported in v2");
    }
    if (!kms.field("apiVersion").is("v2")) {
      kms.field("apiVersion")
          .reportInvalid(
              "unsupported apiVersion apiVersion for KMS provider, only v1 and v2 are supported");
    }
    return new EncryptionProvider.KeyService(name.text(), socket, timeout);
  }

  private static Duration readTimeout(ValidatedField field) {
    if (!(field.shownValue() instanceof TextValue(String text))) {
      return EncryptionProvider.KeyService.USUAL_TIMEOUT;
    }
    Duration timeout = ConfigDuration.parse(text).orElse(Duration.ZERO);
    if (!timeout.isPositive()) {
      field.reportInvalid("timeout should be a positive value");
    }
    return timeout;
  }

  private static String readEndpoint(ValidatedField endpoint) {
    if (endpoint.text().isEmpty()) {
      endpoint.reportInvalidString("endpoint is a mandatory field for a kms");
      return "";
    }
    try {
      URI address = new URI(endpoint.text());
      String scheme = Optional.ofNullable(address.getScheme()).orElse("");
      if (scheme.equals("unix")) {
        String socket = Optional.ofNullable(address.getPath()).orElse("");
        if (socket.startsWith("/@")) {
          endpoint.reportInvalid("Java cannot connect to an abstract socket; use a socket file");
        }
        return socket;
      }
      endpoint.reportInvalid(
          "unsupported scheme "
              + FieldError.quote(scheme)
              + " for KMS provider, only unix is supported");
    } catch (URISyntaxException e) {
      endpoint.reportInvalid("invalid endpoint for kms provider, error: " + e.getMessage());
    }
    return "";
  }
}
