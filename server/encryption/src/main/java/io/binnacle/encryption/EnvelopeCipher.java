package io.binnacle.encryption;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.encryption.EncryptionMetrics.Direction;
import io.binnacle.encryption.KeyService.EncryptedKey;
import io.binnacle.kernel.registry.EncryptedValue;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.Bytes;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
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

  private static final InstantSource MONOTONIC_CLOCK =
      () -> Instant.EPOCH.plusNanos(System.nanoTime());

  private static final int SEED_BYTES = 32;
  private static final int INFO_BYTES = 32;
  private static final int MAX_SEEDS = 10_000;
  private static final int MAX_KEY_ID_BYTES = 1024;

  /// The fields of a stored value, and the type of its key.
  private static final int DATA = 1;

  private static final int KEY_ID = EncryptedValue.KMS_KEY_ID;
  private static final int KEY = 3;
  private static final int ANNOTATIONS = 4;
  private static final int KEY_TYPE = 5;
  private static final int DERIVED_KEY = 1;

  private final String name;
  private final KeyService service;

  /// How long a request may wait for the service: longer than its timeout, which says more.
  private final Duration longWait;

  private final EncryptionMetrics metrics;
  private final EnvelopeMetrics keyMetrics;
  private final RandomGenerator random;

  /// Not a [BoundedCache]: a metric reports its size.
  private final Map<EncryptedKey, Bytes> seeds = new ConcurrentHashMap<>();

  private final BoundedCache<EncryptedKey, SpiException> failures =
      new BoundedCache<>(MAX_SEEDS, MONOTONIC_CLOCK, _ -> FAILURE_LIFETIME);

  /// The calls to decrypt a seed that have not ended: one for each seed, however long it takes.
  private final Map<EncryptedKey, FutureTask<Bytes>> calls = new ConcurrentHashMap<>();

  /// Whether the service has left a call unanswered, and answered none since. Meanwhile nobody
  /// waits for it, so that neither a start nor the changes of other resources wait once for each
  /// seed.
  private volatile boolean hangs;

  private volatile @Nullable Seed current;
  private volatile Optional<String> problem = Optional.of("not checked yet");

  /// The seed for new values.
  ///
  /// @param expiry until when it may be used
  private record Seed(Bytes seed, EncryptedKey wrapped, Deadline expiry) {}

  EnvelopeCipher(
      EncryptionProvider.KeyService provider,
      KeyService service,
      EncryptionMetrics metrics,
      EnvelopeMetrics keyMetrics,
      RandomGenerator random) {
    this.name = provider.name();
    this.service = service;
    this.longWait = provider.timeout().plus(SHORT_WAIT);
    this.metrics = metrics;
    this.keyMetrics = keyMetrics;
    this.random = random;
  }

  /// Why the service does not work; empty when it does.
  Optional<String> problem() {
    return problem;
  }

  String describeCurrentKey() {
    return EncryptedValue.describeKmsKey(
        name, Optional.ofNullable(current).map(seed -> seed.wrapped().keyId()));
  }

  /// Asks the service for its key, and makes a new seed if that has changed.
  void check() {
    try {
      Deadline expiry = Deadline.after(SEED_LIFETIME);
      String keyId = currentKeyId();
      Seed before = current;
      current =
          before != null && before.wrapped().keyId().equals(keyId)
              ? new Seed(before.seed(), before.wrapped(), expiry)
              : newSeed(expiry);
      problem = Optional.empty();
      hangs = false;
    } catch (SpiException | RuntimeException e) {
      problem = Optional.of("kmsv2 Provider " + name + " is not healthy, error: " + e.getMessage());
    }
  }

  private String currentKeyId() throws SpiException {
    String keyId = service.currentKeyId();
    int length = Bytes.utf8(keyId).length();
    if (length == 0 || length > MAX_KEY_ID_BYTES) {
      keyMetrics.countInvalidKeyId(name, length == 0 ? "empty" : "too_long");
      throw new EncryptionException(
          "its key ID has " + length + " bytes, but must have 1 to " + MAX_KEY_ID_BYTES);
    }
    keyMetrics.recordCurrentKey(name, keyId);
    return keyId;
  }

  private Seed newSeed(Deadline expiry) throws SpiException {
    byte[] bytes = new byte[SEED_BYTES];
    random.nextBytes(bytes);
    Bytes seed = Bytes.wrap(bytes);
    EncryptedKey wrapped = service.wrap(seed);
    if (wrapped.keyId().isEmpty() || wrapped.ciphertext().length() == 0) {
      throw new EncryptionException("the KMS plugin returned no key ID or no encrypted key");
    }
    remember(wrapped, seed);
    return new Seed(seed, wrapped, expiry);
  }

  private void remember(EncryptedKey wrapped, Bytes seed) {
    if (seeds.size() >= MAX_SEEDS) {
      seeds.clear();
    }
    seeds.put(wrapped, seed);
    keyMetrics.setCacheSize(name, seeds.size());
  }

  @Override
  public byte[] encrypt(byte[] value, Context context) throws SpiException {
    Seed seed = current;
    if (seed == null || seed.expiry().passed()) {
      check();
      seed = current;
      if (seed == null || seed.expiry().passed()) {
        throw new EncryptionException(problem.orElse("the KMS plugin " + name + " has no key"));
      }
    }
    byte[] info = new byte[INFO_BYTES];
    random.nextBytes(info);
    byte[] encrypted = new AesGcmCipher(derive(seed.seed(), info), random).encrypt(value, context);
    byte[] data = new byte[INFO_BYTES + encrypted.length];
    System.arraycopy(info, 0, data, 0, INFO_BYTES);
    System.arraycopy(encrypted, 0, data, INFO_BYTES, encrypted.length);
    keyMetrics.recordUse(Direction.TO_STORAGE, name, seed.wrapped().keyId());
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
    ProtobufMessage message = read(encrypted, start);
    EncryptedKey wrapped = wrappedKey(message);
    Bytes seed = unwrap(wrapped, context.mayWait());
    Bytes objectKey = context.key();
    Bytes value = Bytes.wrap(open(message, seed, objectKey));
    keyMetrics.recordUse(Direction.FROM_STORAGE, name, wrapped.keyId());
    Seed newest = current;
    boolean isOutdated = newest != null && !newest.wrapped().keyId().equals(wrapped.keyId());
    return new Plaintext(value, isOutdated, stored -> open(read(stored, start), seed, objectKey));
  }

  /// Static, so that a cached value keeps only its own seed when the configuration is replaced.
  private static byte[] open(ProtobufMessage message, Bytes seed, Bytes objectKey)
      throws SpiException {
    byte[] data = message.bytes(DATA).unsafeArray();
    if (message.number(KEY_TYPE) != DERIVED_KEY) {
      return AesGcmCipher.open(seed.unsafeArray(), data, 0, objectKey);
    }
    if (data.length < INFO_BYTES) {
      throw new EncryptionException("the stored data was shorter than the required size");
    }
    byte[] info = Arrays.copyOf(data, INFO_BYTES);
    return AesGcmCipher.open(derive(seed, info), data, INFO_BYTES, objectKey);
  }

  private static ProtobufMessage read(byte[] encrypted, int start) throws EncryptionException {
    try {
      return ProtobufMessage.read(Arrays.copyOfRange(encrypted, start, encrypted.length));
    } catch (MalformedException e) {
      throw damaged(e);
    }
  }

  private static EncryptedKey wrappedKey(ProtobufMessage message) throws EncryptionException {
    try {
      return new EncryptedKey(message.text(KEY_ID), message.bytes(KEY), message.map(ANNOTATIONS));
    } catch (MalformedException e) {
      throw damaged(e);
    }
  }

  private static EncryptionException damaged(MalformedException cause) {
    return new EncryptionException("the stored value is damaged: " + cause.getMessage(), cause);
  }

  private Bytes unwrap(EncryptedKey wrapped, boolean mayWait) throws SpiException {
    Bytes known = seeds.get(wrapped);
    if (known != null) {
      return known;
    }
    Optional<SpiException> failure = failures.find(wrapped);
    if (failure.isPresent()) {
      throw failure.get();
    }
    metrics.countCacheMiss();
    Duration patience = mayWait ? longWait : SHORT_WAIT;
    return askServiceWithin(hangs ? Duration.ZERO : patience, wrapped);
  }

  private Bytes askService(EncryptedKey wrapped) throws SpiException {
    try {
      Bytes seed = service.unwrap(wrapped);
      if (seed.length() == 0) {
        throw new EncryptionException("the KMS plugin returned an empty key");
      }
      hangs = false;
      remember(wrapped, seed);
      return seed;
    } catch (SpiException | RuntimeException e) {
      hangs = e instanceof SpiException reported && reported.code().equals(NO_ANSWER);
      throw rememberFailure(wrapped, String.valueOf(e.getMessage()), e);
    }
  }

  /// The call goes on when the time is over. Its result is there for whoever asks next.
  private Bytes askServiceWithin(Duration wait, EncryptedKey wrapped) throws SpiException {
    FutureTask<Bytes> call = calls.computeIfAbsent(wrapped, this::startCall);
    try {
      return call.get(wait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      if (wait.isPositive()) {
        hangs = true;
      }
      throw rememberFailure(wrapped, "the KMS plugin has not responded yet", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SpiException failure
          ? failure
          : new EncryptionException("failed to decrypt DEK, error: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EncryptionException("interrupted", e);
    }
  }

  private FutureTask<Bytes> startCall(EncryptedKey wrapped) {
    FutureTask<Bytes> call =
        new FutureTask<>(
            () -> {
              try {
                return askService(wrapped);
              } finally {
                calls.remove(wrapped);
              }
            });
    Thread.ofVirtual().name("key-service-call").start(call);
    return call;
  }

  private SpiException rememberFailure(EncryptedKey wrapped, String reason, Exception cause) {
    SpiException failure =
        new EncryptionException("failed to decrypt DEK, error: " + reason, cause);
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
