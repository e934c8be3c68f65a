package io.binnacle.encryption;

import static io.binnacle.encryption.EncryptionConfiguration.items;
import static io.binnacle.encryption.EncryptionConfiguration.object;
import static io.binnacle.files.ConfigurationFiles.addUnknown;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.encryption.EncryptionProvider.NamedKey;
import io.binnacle.kernel.plugin.ConfigDuration;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
  private static final String IDENTITY = "identity";
  private static final String KMS = "kms";
  private static final Set<String> KINDS = Set.of("aesgcm", "aescbc", "secretbox", IDENTITY, KMS);

  private final List<String> unknown;
  private final List<FieldError> errors;
  private final Optional<String> keyProvider;
  private final Set<String> kmsNames = new HashSet<>();

  /// @param unknown gets the fields that do not exist
  /// @param errors gets the values that are not valid
  /// @param keyProvider the name of the `kms` provider that needs no endpoint
  ProviderReader(List<String> unknown, List<FieldError> errors, Optional<String> keyProvider) {
    this.keyProvider = keyProvider;
    this.unknown = unknown;
    this.errors = errors;
  }

  List<EncryptionProvider> read(List<Value> items, String path) throws SpiException {
    if (items.isEmpty()) {
      errors.add(FieldError.required(path, "at least one " + path + " is required"));
    }
    List<EncryptionProvider> providers = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String itemPath = path + "[" + i + "]";
      ObjectValue item = object(items.get(i), itemPath);
      addUnknown(unknown, itemPath + ".", item, KINDS);
      List<String> kinds = item.names().stream().filter(KINDS::contains).toList();
      if (kinds.size() == 1) {
        String kind = kinds.getFirst();
        ObjectValue settings = object(item.get(kind).orElseThrow(), itemPath + "." + kind);
        read(kind, settings, itemPath + "." + kind).ifPresent(providers::add);
      } else {
        // Without the value, which may have keys.
        errors.add(
            FieldError.withoutValue(
                FieldError.Type.INVALID,
                itemPath,
                kinds.isEmpty()
                    ? "provider does not contain any of the expected providers: KMS, AESGCM,"
                        + " AESCBC, Secretbox, Identity"
                    : "more than one provider specified in a single element, should split into"
                        + " different list elements"));
      }
    }
    return providers;
  }

  private Optional<EncryptionProvider> read(String kind, ObjectValue settings, String path)
      throws SpiException {
    if (kind.equals(IDENTITY)) {
      addUnknown(unknown, path + ".", settings, Set.of());
      return Optional.of(new EncryptionProvider.Identity());
    }
    if (kind.equals(KMS)) {
      return readKms(settings, path);
    }
    addUnknown(unknown, path + ".", settings, Set.of("keys"));
    EncryptionAlgorithm algorithm = EncryptionAlgorithm.valueOf(kind.toUpperCase(Locale.ROOT));
    List<Value> items = items(settings, "keys");
    if (items.isEmpty()) {
      errors.add(FieldError.required(path + ".keys", "at least one keys is required"));
    }
    List<NamedKey> keys = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String keyPath = path + ".keys[" + i + "]";
      readKey(object(items.get(i), keyPath), algorithm, keyPath).ifPresent(keys::add);
    }
    return Optional.of(new EncryptionProvider.LocalKeys(algorithm, keys));
  }

  private Optional<NamedKey> readKey(ObjectValue key, EncryptionAlgorithm algorithm, String path) {
    addUnknown(unknown, path + ".", key, Set.of("name", "secret"));
    String name = key.text("name").orElse("");
    if (name.isEmpty()) {
      errors.add(FieldError.required(path + ".name", "name is a mandatory field for a key"));
    }
    String secret = key.text("secret").orElse("");
    String secretPath = path + ".secret";
    if (secret.isEmpty()) {
      errors.add(FieldError.required(secretPath, "secret is a mandatory field for a key"));
      return Optional.empty();
    }
    byte[] bytes;
    try {
      // Go ignores line breaks.
      bytes = Base64.getDecoder().decode(secret.replace("\n", "").replace("\r", ""));
    } catch (IllegalArgumentException e) {
      errors.add(FieldError.invalid(secretPath, "\"REDACTED\"", "secrets must be base64 encoded"));
      return Optional.empty();
    }
    if (!algorithm.acceptsKeyOf(bytes.length)) {
      errors.add(
          FieldError.invalid(
              secretPath,
              "\"REDACTED\"",
              "secret is not of the expected length, got "
                  + bytes.length
                  + ", expected one of ["
                  + algorithm.keyLengths()
                  + "]"));
    }
    return Optional.of(new NamedKey(name, Bytes.wrap(bytes)));
  }

  private Optional<EncryptionProvider> readKms(ObjectValue settings, String path)
      throws SpiException {
    addUnknown(
        unknown,
        path + ".",
        settings,
        Set.of("apiVersion", "name", "cachesize", "endpoint", "timeout"));
    String version = settings.text("apiVersion").orElse("v1");
    if (version.equals("v1")) {
      throw SpiException.misconfigured(
          "KMSv1 is deprecated and will only receive security updates going forward. Use KMSv2"
              + " instead: write apiVersion: v2 in "
              + path);
    }
    String name = settings.text("name").orElse("");
    if (name.isEmpty()) {
      errors.add(FieldError.required(path + ".name", "name is a mandatory field for a provider"));
    }
    if (name.contains(":")) {
      errors.add(
          FieldError.invalid(
              path + ".name",
              FieldError.quote(name),
              "invalid KMS provider name " + name + ", must not contain ':'"));
    }
    if (!kmsNames.add(name)) {
      errors.add(
          FieldError.invalid(
              path + ".name",
              FieldError.quote(name),
              "duplicate KMS provider name " + name + ", names must be unique"));
    }
    Duration timeout = readTimeout(settings, path + ".timeout");
    String endpoint = settings.text("endpoint").orElse("");
    boolean isKeyProvider = endpoint.isEmpty() && keyProvider.equals(Optional.of(name));
    String socket = isKeyProvider ? "" : readEndpoint(endpoint, path + ".endpoint");
    if (settings.has("cachesize")) {
      errors.add(
          FieldError.invalid(
              path + ".cachesize",
              settings.get("cachesize").orElseThrow().toString(),
              "cachesize is not supported in v2"));
    }
    if (!version.equals("v2")) {
      errors.add(
          FieldError.invalid(
              path + ".apiVersion",
              FieldError.quote(version),
              "unsupported apiVersion apiVersion for KMS provider, only v1 and v2 are supported"));
    }
    return Optional.of(new EncryptionProvider.KeyService(name, socket, timeout));
  }

  private Duration readTimeout(ObjectValue settings, String path) {
    Optional<String> text = settings.text("timeout");
    if (text.isEmpty()) {
      return EncryptionProvider.KeyService.USUAL_TIMEOUT;
    }
    Duration timeout = ConfigDuration.parse(text.get()).orElse(Duration.ZERO);
    if (timeout.isZero() || timeout.isNegative()) {
      errors.add(
          FieldError.invalid(
              path, FieldError.quote(text.get()), "timeout should be a positive value"));
    }
    return timeout;
  }

  private String readEndpoint(String endpoint, String path) {
    if (endpoint.isEmpty()) {
      errors.add(FieldError.invalid(path, "\"\"", "endpoint is a mandatory field for a kms"));
      return "";
    }
    String quoted = FieldError.quote(endpoint);
    try {
      URI address = new URI(endpoint);
      String scheme = Optional.ofNullable(address.getScheme()).orElse("");
      if (scheme.equals("unix")) {
        String socket = Optional.ofNullable(address.getPath()).orElse("");
        if (socket.startsWith("/@")) {
          errors.add(
              FieldError.invalid(
                  path, quoted, "Java cannot connect to an abstract socket; use a socket file"));
        }
        return socket;
      }
      errors.add(
          FieldError.invalid(
              path,
              quoted,
              "unsupported scheme "
                  + FieldError.quote(scheme)
                  + " for KMS provider, only unix is supported"));
    } catch (URISyntaxException e) {
      errors.add(
          FieldError.invalid(
              path, quoted, "invalid endpoint for kms provider, error: " + e.getMessage()));
    }
    return "";
  }
}
