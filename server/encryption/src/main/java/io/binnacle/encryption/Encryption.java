package io.binnacle.encryption;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.encryption.ValueCipher.Context;
import io.binnacle.encryption.ValueCipher.Decryptor;
import io.binnacle.encryption.ValueCipher.Plaintext;
import io.binnacle.kernel.registry.EncryptedValue;
import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Encrypts and decrypts objects by an [EncryptionConfiguration]. Thread-safe.
public final class Encryption {
  private final StorageResources resources;
  private final Map<ResourceName, ValueCipher> ciphers;
  private final List<EnvelopeCipher> envelopes;
  private final Map<ResourceName, Supplier<String>> writeKeys;
  private final EncryptionRules rules;
  private final BooleanSupplier isCurrent;

  /// The ciphers of the resources that were looked up before.
  private final Map<ResourceName, ValueCipher> found = new ConcurrentHashMap<>();

  /// @param envelopes those of the ciphers that use key services
  /// @param writeKeys describe the key that each cipher encrypts with now
  Encryption(
      StorageResources resources,
      Map<ResourceName, ValueCipher> ciphers,
      List<EnvelopeCipher> envelopes,
      Map<ResourceName, Supplier<String>> writeKeys,
      EncryptionRules rules,
      BooleanSupplier isCurrent) {
    this.rules = rules;
    this.isCurrent = isCurrent;
    this.writeKeys = Map.copyOf(writeKeys);
    this.resources = resources;
    this.ciphers = Map.copyOf(ciphers);
    this.envelopes = List.copyOf(envelopes);
  }

  /// Stores everything as it is, and reads nothing that is encrypted.
  public static Encryption none(StorageResources resources) {
    return new Encryption(
        resources, Map.of(), List.of(), Map.of(), new EncryptionRules(Map.of()), () -> true);
  }

  /// Whether no resource has a rule, so that all values stay as they are.
  public boolean isOff() {
    return ciphers.isEmpty();
  }

  public EncryptionRules rules() {
    return rules;
  }

  /// Whether the configuration file still has what this was created from. Reads the file.
  public boolean isCurrent() {
    return isCurrent.getAsBoolean();
  }

  /// Describes the key that new values are encrypted with, for each resource that has a rule. Two
  /// servers have equal descriptions only if they use the same keys. Reveals no secret.
  public ObjectValue writeKeys() {
    Map<String, String> sorted = new TreeMap<>();
    writeKeys.forEach((resource, key) -> sorted.put(resource.toString(), key.get()));
    ObjectValue.Builder keys = ObjectValue.builder();
    sorted.forEach(keys::put);
    return keys.build();
  }

  /// Returns a phrase for each resource in a result of [#writeKeys].
  public static List<String> describe(ObjectValue writeKeys) {
    return writeKeys.names().stream()
        .map(resource -> resource + " with " + writeKeys.text(resource).orElse(""))
        .toList();
  }

  /// Whether key services are used.
  public boolean usesKeyServices() {
    return !envelopes.isEmpty();
  }

  /// Asks the key services for their current keys. To be called every minute: otherwise nothing can
  /// be encrypted any more.
  public void checkKeyServices() {
    envelopes.forEach(EnvelopeCipher::check);
  }

  /// Returns why a key service did not work when it was last checked; empty if all did.
  public Optional<String> keyServiceProblem() {
    return envelopes.stream().flatMap(envelope -> envelope.problem().stream()).findFirst();
  }

  private ValueCipher cipher(ResourceName resource) {
    return found.computeIfAbsent(
        resource,
        name -> {
          for (ResourceName rule : name.rules()) {
            ValueCipher cipher = ciphers.get(rule);
            if (cipher != null) {
              return cipher;
            }
          }
          return IdentityCipher.INSTANCE;
        });
  }

  /// Whether a rule applies to a key, so that its value may be encrypted.
  boolean hasRule(Bytes key) {
    return resourceWithRule(key).isPresent();
  }

  private Optional<ResourceName> resourceWithRule(Bytes key) {
    return isOff()
        ? Optional.empty()
        : resources.of(key).filter(name -> cipher(name) != IdentityCipher.INSTANCE);
  }

  /// Returns the value to store.
  ///
  /// @throws ApiException when it cannot be encrypted now
  Bytes encrypt(Bytes key, Bytes value) {
    Optional<ResourceName> resource = resourceWithRule(key);
    if (resource.isEmpty()) {
      return value;
    }
    ValueCipher cipher = cipher(resource.get());
    try {
      return Bytes.wrap(cipher.encrypt(value.unsafeArray(), context(resource.get(), key, true)));
    } catch (SpiException e) {
      throw ApiErrors.internal(String.valueOf(e.getMessage()), e);
    }
  }

  private static Context context(ResourceName resource, Bytes key, boolean mayWait) {
    return new Context(resource.toString(), key, mayWait);
  }

  /// Returns an entry with its plain value, or with an [UnreadableValue].
  Entry decrypt(Entry entry) {
    return decrypt(entry, true);
  }

  /// Returns an entry with its plain value; as it is stored if it cannot be decrypted.
  public Entry decryptIfPossible(Entry stored) {
    Entry plain = decrypt(stored);
    return UnreadableValue.reasonOf(plain.value()).isPresent() ? stored : plain;
  }

  /// As [#decrypt], but does not wait long for a key service: the changes of other resources come
  /// after this one.
  Entry decryptChange(Entry entry) {
    return decrypt(entry, false);
  }

  private Entry decrypt(Entry entry, boolean mayWait) {
    Optional<ResourceName> resource = resourceWithRule(entry.key());
    // Without a rule, the value is not even looked at: the store may have to read it from a file.
    if (resource.isEmpty() || entry.value().length() == 0) {
      return entry;
    }
    ValueCipher cipher = cipher(resource.get());
    Context context = context(resource.get(), entry.key(), mayWait);
    byte[] stored = entry.value().unsafeArray();
    try {
      Plaintext plain = decrypt(cipher, stored, context);
      return EncryptedValue.isEncrypted(stored)
          ? entry.withValue(plaintext(entry.value(), plain))
          : entry;
    } catch (SpiException e) {
      return entry.withValue(UnreadableValue.of(String.valueOf(e.getMessage())));
    }
  }

  /// @throws EncryptionException naming the key that is needed
  private static Plaintext decrypt(ValueCipher cipher, byte[] stored, Context context)
      throws EncryptionException {
    try {
      return cipher.decrypt(stored, 0, context);
    } catch (SpiException e) {
      throw new EncryptionException(
          EncryptedValue.withKeyName(String.valueOf(e.getMessage()), stored), e);
    }
  }

  /// A value that the store keeps in a file is decrypted whenever it is needed, so that it fills no
  /// memory and no file has it in plain text. Like a value in memory, it stays readable when its
  /// key is removed or its key service fails.
  private static Bytes plaintext(Bytes stored, Plaintext plain) {
    if (stored.lengthInMemory() > 0) {
      return plain.value();
    }
    Decryptor decryptor = plain.decryptor();
    return Bytes.reloadable(
        plain.value().unsafeArray(),
        () -> {
          try {
            return decryptor.decrypt(stored.unsafeArray());
          } catch (SpiException e) {
            // The key has worked before, so the store has returned other bytes.
            throw new UncheckedIOException(new IOException("cannot decrypt a value again", e));
          }
        });
  }

  /// Returns the plain value of an entry that would be stored otherwise now; empty if it is up to
  /// date.
  ///
  /// @throws SpiException when it cannot be decrypted
  Optional<Bytes> outdatedValue(Entry entry) throws SpiException {
    Optional<ResourceName> resource = resources.of(entry.key());
    if (resource.isEmpty()) {
      return Optional.empty();
    }
    Plaintext plaintext =
        decrypt(
            cipher(resource.get()),
            entry.value().unsafeArray(),
            context(resource.get(), entry.key(), true));
    return plaintext.isOutdated() ? Optional.of(plaintext.value()) : Optional.empty();
  }
}
