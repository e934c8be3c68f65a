package io.binnacle.kernel.encryption;

import io.binnacle.kernel.codec.MalformedException;
import io.binnacle.kernel.codec.ProtobufMessage;
import io.binnacle.kernel.encryption.KeyService.EncryptedKey;
import io.binnacle.kernel.metrics.EncryptionMetrics;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Encrypts by AES-GCM with keys that are derived from a seed, which a [KeyService] has encrypted
/// and which is stored with each value: kube-apiserver's KMS v2.
final class EnvelopeCipher implements ValueCipher {
  /// How long a seed may be used after the service was last well.
  private static final Duration SEED_LIFETIME = Duration.ofMinutes(3);

  /// How long a failure to decrypt a seed is remembered, so that a list of many objects does not
  /// wait for the service once for each.
  private static final Duration FAILURE_LIFETIME = Duration.ofSeconds(3);

  /// How long the changes of other resources may wait for the service.
  private static final Duration SHORT_WAIT = Duration.ofMillis(500);

  /// The code of a failure that took the service's whole timeout.
  private static final String NO_ANSWER = EncryptionMetrics.GRPC + "DeadlineExceeded";

  private static final int SEED_BYTES = 32;
  private static final int INFO_BYTES = 32;
  private static final int MAX_SEEDS = 10_000;

  /// The fields of a stored value, and the type of its key.
  private static final int DATA = 1;

  private static final int KEY_ID = 2;
  private static final int KEY = 3;
  private static final int ANNOTATIONS = 4;
  private static final int KEY_TYPE = 5;
  private static final int DERIVED_KEY = 1;

  private final String name;
  private final KeyService service;
  private final EncryptionMetrics metrics;
  private final RandomGenerator random;
  private final Map<EncryptedKey, Bytes> seeds = new ConcurrentHashMap<>();
  private final Map<EncryptedKey, Failure> failures = new ConcurrentHashMap<>();

  /// The last call that the service did not answer. For a while no other key is asked for, so that
  /// a start does not wait once for each.
  private volatile @Nullable Failure unanswered;

  private volatile @Nullable Seed current;
  private volatile Optional<String> problem = Optional.of("not checked yet");

  /// The seed for new values.
  ///
  /// @param expiry the monotonic time until which it may be used
  private record Seed(Bytes seed, EncryptedKey wrapped, long expiry) {}

  private record Failure(SpiException cause, long expiry) {}

  /// @param name the provider's name, for messages
  EnvelopeCipher(
      String name, KeyService service, EncryptionMetrics metrics, RandomGenerator random) {
    this.name = name;
    this.service = service;
    this.metrics = metrics;
    this.random = random;
  }

  /// Why the service does not work; empty when it does.
  Optional<String> problem() {
    return problem;
  }

  /// Asks the service for its key, and makes a new seed if that has changed.
  void check() {
    try {
      long expiry = System.nanoTime() + SEED_LIFETIME.toNanos();
      String keyId = service.currentKeyId();
      Seed before = current;
      current =
          before != null && before.wrapped().keyId().equals(keyId)
              ? new Seed(before.seed(), before.wrapped(), expiry)
              : newSeed(expiry);
      problem = Optional.empty();
    } catch (SpiException | RuntimeException e) {
      problem = Optional.of("kmsv2 Provider " + name + " is not healthy, error: " + e.getMessage());
    }
  }

  private Seed newSeed(long expiry) throws SpiException {
    byte[] bytes = new byte[SEED_BYTES];
    random.nextBytes(bytes);
    Bytes seed = Bytes.wrap(bytes);
    EncryptedKey wrapped = service.wrap(seed);
    if (wrapped.keyId().isEmpty() || wrapped.ciphertext().length() == 0) {
      throw new EncryptionException("the key service returned no key id or no encrypted key");
    }
    remember(wrapped, seed);
    return new Seed(seed, wrapped, expiry);
  }

  private void remember(EncryptedKey wrapped, Bytes seed) {
    if (seeds.size() >= MAX_SEEDS) {
      seeds.clear();
    }
    seeds.put(wrapped, seed);
  }

  @Override
  public byte[] encrypt(byte[] value, Context context) throws SpiException {
    Seed seed = current;
    if (seed == null || System.nanoTime() - seed.expiry() > 0) {
      check();
      seed = current;
      if (seed == null || System.nanoTime() - seed.expiry() > 0) {
        throw new EncryptionException(problem.orElse("the key service " + name + " has no key"));
      }
    }
    byte[] info = new byte[INFO_BYTES];
    random.nextBytes(info);
    byte[] encrypted = new AesGcmCipher(derive(seed.seed(), info), random).encrypt(value, context);
    byte[] data = new byte[INFO_BYTES + encrypted.length];
    System.arraycopy(info, 0, data, 0, INFO_BYTES);
    System.arraycopy(encrypted, 0, data, INFO_BYTES, encrypted.length);
    return ProtobufMessage.builder()
        .put(DATA, Bytes.wrap(data))
        .put(KEY_ID, seed.wrapped().keyId())
        .put(KEY, seed.wrapped().ciphertext())
        .put(ANNOTATIONS, seed.wrapped().annotations())
        .put(KEY_TYPE, DERIVED_KEY)
        .toBytes();
  }

  @Override
  public Plaintext decrypt(byte[] encrypted, int start, Context context) throws SpiException {
    ProtobufMessage message;
    EncryptedKey wrapped;
    try {
      byte[] encoded = new byte[encrypted.length - start];
      System.arraycopy(encrypted, start, encoded, 0, encoded.length);
      message = ProtobufMessage.read(encoded);
      wrapped =
          new EncryptedKey(message.text(KEY_ID), message.bytes(KEY), message.map(ANNOTATIONS));
    } catch (MalformedException e) {
      throw new EncryptionException("the stored value is damaged: " + e.getMessage(), e);
    }
    Bytes seed = unwrap(wrapped, context.mayWait());
    byte[] data = message.bytes(DATA).unsafeArray();
    Plaintext plaintext;
    if (message.number(KEY_TYPE) == DERIVED_KEY) {
      if (data.length < INFO_BYTES) {
        throw new EncryptionException("the stored data was shorter than the required size");
      }
      byte[] info = new byte[INFO_BYTES];
      System.arraycopy(data, 0, info, 0, INFO_BYTES);
      plaintext = new AesGcmCipher(derive(seed, info), random).decrypt(data, INFO_BYTES, context);
    } else {
      plaintext = new AesGcmCipher(seed.unsafeArray(), random).decrypt(data, 0, context);
    }
    Seed newest = current;
    boolean isOutdated = newest != null && !newest.wrapped().keyId().equals(wrapped.keyId());
    return new Plaintext(plaintext.value(), isOutdated);
  }

  private Bytes unwrap(EncryptedKey wrapped, boolean mayWait) throws SpiException {
    Bytes known = seeds.get(wrapped);
    if (known != null) {
      return known;
    }
    throwIfRecent(unanswered);
    throwIfRecent(failures.get(wrapped));
    metrics.countCacheMiss();
    return mayWait ? askService(wrapped) : askServiceShortly(wrapped);
  }

  private static void throwIfRecent(@Nullable Failure failure) throws SpiException {
    if (failure != null && System.nanoTime() - failure.expiry() < 0) {
      throw failure.cause();
    }
  }

  private Bytes askService(EncryptedKey wrapped) throws SpiException {
    try {
      Bytes seed = service.unwrap(wrapped);
      if (seed.length() == 0) {
        throw new EncryptionException("the key service returned an empty key");
      }
      remember(wrapped, seed);
      failures.remove(wrapped);
      unanswered = null;
      return seed;
    } catch (SpiException | RuntimeException e) {
      Failure failure = rememberFailure(wrapped, String.valueOf(e.getMessage()), e);
      if (e instanceof SpiException reported && reported.code().equals(NO_ANSWER)) {
        unanswered = failure;
      }
      throw failure.cause();
    }
  }

  /// Gives up soon, while the call goes on. Its result is there for whoever asks next.
  private Bytes askServiceShortly(EncryptedKey wrapped) throws SpiException {
    FutureTask<Bytes> call = new FutureTask<>(() -> askService(wrapped));
    Thread.ofVirtual().name("key-service-call").start(call);
    try {
      return call.get(SHORT_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw rememberFailure(wrapped, "the key service has not answered yet", e).cause();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SpiException failure
          ? failure
          : new EncryptionException("failed to decrypt DEK, error: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EncryptionException("interrupted", e);
    }
  }

  private Failure rememberFailure(EncryptedKey wrapped, String reason, Exception cause) {
    Failure failure =
        new Failure(
            new EncryptionException("failed to decrypt DEK, error: " + reason, cause),
            System.nanoTime() + FAILURE_LIFETIME.toNanos());
    failures.put(wrapped, failure);
    return failure;
  }

  /// The first block of HKDF's expansion.
  private static byte[] derive(Bytes seed, byte[] info) throws EncryptionException {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(seed.unsafeArray(), "HmacSHA256"));
      mac.update(info);
      mac.update((byte) 1);
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new EncryptionException("HKDF failed: " + e.getMessage(), e);
    }
  }
}
