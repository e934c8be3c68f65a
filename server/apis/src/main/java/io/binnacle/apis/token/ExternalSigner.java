package io.binnacle.apis.token;

import io.binnacle.apimachinery.cache.LogRateLimiter;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.clients.grpc.GrpcClient;
import io.binnacle.clients.grpc.GrpcConnection;
import io.binnacle.clients.grpc.GrpcException;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has tokens signed by another process, through Kubernetes' gRPC service `ExternalJWTSigner`. The
/// server then has no key with which it could sign them.
public final class ExternalSigner implements TokenSigner, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ExternalSigner.class);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  /// The signer can be a container that starts at the same time as the server.
  private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

  /// Anybody can send tokens with unknown IDs, so they cause no more than one call in this time.
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final Set<String> ALGORITHMS = Set.of("RS256", "ES256", "ES384", "ES512");
  private static final Set<String> HEADER_FIELDS = Set.of("alg", "kid", "typ");

  private final Service service;
  private final ServerTime time;
  private final long maxSeconds;
  private final ReentrantLock fetching = new ReentrantLock();
  private final LogRateLimiter<String> warnings;
  private volatile ExternalKeys keys;

  /// Guarded by `fetching`.
  private long nextLookup;

  /// Calls a method of the service.
  @FunctionalInterface
  interface Service {
    ProtobufMessage call(String method, ProtobufMessage.Builder request)
        throws SpiException, MalformedException;

    default void close() {}
  }

  private static final class GrpcService implements Service {
    private final GrpcClient client;
    private final GrpcConnection signing;

    GrpcService(GrpcClient client) throws GrpcException {
      this.client = client;
      this.signing = client.connect();
    }

    /// Only `Sign` waits for a signer that restarts. Without it, the earlier keys stay in use.
    @Override
    public ProtobufMessage call(String method, ProtobufMessage.Builder request)
        throws SpiException, MalformedException {
      String path = "/v1.ExternalJWTSigner/" + method;
      return ProtobufMessage.read(
          method.equals("Sign")
              ? signing.callWhenReachable(path, request.toBytes())
              : client.call(path, request.toBytes()));
    }

    @Override
    public void close() {
      signing.close();
    }
  }

  private ExternalSigner(Service service, ServerTime time, long maxSeconds, ExternalKeys keys) {
    this.service = service;
    this.time = time;
    this.maxSeconds = maxSeconds;
    this.keys = keys;
    this.warnings = new LogRateLimiter<>(time::nanoTime);
    this.nextLookup = time.nanoTime();
  }

  /// Waits for the signer, and fetches its keys.
  ///
  /// @throws SpiException if it does not respond in time, or cannot sign the configured tokens
  public static ExternalSigner connect(Path socket, TokenSettings settings, ServerTime time)
      throws SpiException {
    Service service = new GrpcService(new GrpcClient(socket, CALL_TIMEOUT));
    try {
      return connect(service, settings, time);
    } catch (SpiException e) {
      service.close();
      throw e;
    }
  }

  static ExternalSigner connect(Service service, TokenSettings settings, ServerTime time)
      throws SpiException {
    String doing = "while setting up external-jwt-signer: ";
    try {
      long maxSeconds = awaitMetadata(service, time).number(1);
      checkLifetime(maxSeconds, settings);
      return new ExternalSigner(service, time, maxSeconds, fetch(service));
    } catch (GrpcException | MalformedException e) {
      throw new SpiException(ErrorKind.UNAVAILABLE, "EXTERNAL_SIGNER", doing + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SpiException(
          ErrorKind.UNAVAILABLE, "EXTERNAL_SIGNER", doing + "context canceled", e);
    }
  }

  private static ProtobufMessage awaitMetadata(Service service, ServerTime time)
      throws SpiException, MalformedException, InterruptedException {
    long end = time.nanoTime() + STARTUP_TIMEOUT.toNanos();
    for (boolean isFirst = true; ; isFirst = false) {
      try {
        return service.call("Metadata", ProtobufMessage.builder());
      } catch (GrpcException e) {
        if (!e.status().equals("Unavailable") || time.nanoTime() - end > 0) {
          throw e;
        }
        if (isFirst) {
          LOG.atWarn()
              .addKeyValue("cause", e.getMessage())
              .log("waiting for the signer of service account tokens");
        }
        time.rest(PAUSE);
      }
    }
  }

  private static void checkLifetime(long supported, TokenSettings settings) throws SpiException {
    if (supported < TokenRequests.MIN_SECONDS) {
      throw SpiException.misconfigured(
          "max token life supported by external-jwt-signer (%ds) is less than acceptable (min %ds)"
              .formatted(supported, TokenRequests.MIN_SECONDS));
    }
    if (settings.maxSeconds() > supported && settings.maxSeconds() < TokenRequests.MAX_SECONDS) {
      throw SpiException.misconfigured(
          ("service-account-max-token-expiration cannot be set longer than the token expiration"
                  + " supported by service-account-signing-endpoint: %ds > %ds")
              .formatted(settings.maxSeconds(), supported));
    }
  }

  private static ExternalKeys fetch(Service service) throws SpiException, MalformedException {
    return ExternalKeys.of(service.call("FetchKeys", ProtobufMessage.builder()));
  }

  /// Fetches the keys as often as the signer wants, until the thread is interrupted.
  public void keepKeysCurrent() throws InterruptedException {
    while (true) {
      time.rest(keys.refreshAfter());
      while (!refresh()) {
        time.rest(PAUSE);
      }
    }
  }

  /// Returns false if the earlier keys stay in use.
  private boolean refresh() {
    fetching.lock();
    try {
      keys = fetch(service);
      return true;
    } catch (SpiException | MalformedException e) {
      String cause = String.valueOf(e.getMessage());
      if (warnings.tryAcquire(cause)) {
        LOG.atWarn()
            .addKeyValue("cause", cause)
            .log("cannot fetch the keys of service account tokens; using the earlier ones");
      }
      return false;
    } finally {
      fetching.unlock();
    }
  }

  @Override
  public String sign(ObjectValue claims) {
    String payload =
        Base64.getUrlEncoder().withoutPadding().encodeToString(JsonWriter.write(claims));
    ProtobufMessage signed;
    try {
      signed = service.call("Sign", ProtobufMessage.builder().put(1, payload));
    } catch (SpiException | MalformedException e) {
      throw failure("while signing jwt: " + e.getMessage());
    }
    Optional<String> problem = problemOf(signed.text(1));
    if (problem.isPresent()) {
      throw failure("while validating header: " + problem.get());
    }
    if (signed.text(2).isEmpty()) {
      throw failure("empty signature returned");
    }
    return signed.text(1) + "." + payload + "." + signed.text(2);
  }

  private static ApiException failure(String reason) {
    return ApiErrors.internal("failed to generate token: " + reason);
  }

  private Optional<String> problemOf(String encodedHeader) {
    try {
      return JsonReader.read(Base64.getUrlDecoder().decode(encodedHeader))
                  instanceof ObjectValue header
              && HEADER_FIELDS.containsAll(header.names())
          ? problemOf(header)
          : Optional.of("while parsing header JSON: only alg, kid and typ are allowed");
    } catch (MalformedException | IllegalArgumentException e) {
      return Optional.of("while unwrapping header: " + e.getMessage());
    }
  }

  private Optional<String> problemOf(ObjectValue header) {
    String id = header.text("kid").orElse("");
    String algorithm = header.text("alg").orElse("");
    if (!header.hasTextAt("JWT", "typ")) {
      return Optional.of("bad type");
    }
    if (id.isEmpty() || id.length() > ExternalKeys.MAX_ID_LENGTH) {
      return Optional.of(id.isEmpty() ? "key id missing" : "key id longer than 1 kb");
    }
    if (!ALGORITHMS.contains(algorithm)) {
      return Optional.of("bad signing algorithm " + FieldError.quote(algorithm));
    }
    if (keys.withId(id).isEmpty()) {
      refresh();
    }
    return keys.unpublished().contains(id)
        ? Optional.of(
            "key used for signing JWT (kid: " + id + ") is excluded from OIDC discovery docs")
        : Optional.empty();
  }

  @Override
  public List<PublicKey> keysWithExternalId(String id) {
    // While the signer is slow, requests must not pile up behind the call.
    if (keys.withId(id).isEmpty() && tryLock()) {
      try {
        if (keys.withId(id).isEmpty() && time.nanoTime() - nextLookup >= 0) {
          refresh();
          nextLookup = time.nanoTime() + PAUSE.toNanos();
        }
      } finally {
        fetching.unlock();
      }
    }
    return keys.withId(id);
  }

  private boolean tryLock() {
    try {
      return fetching.tryLock(PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public List<PublicKey> acceptedKeys() {
    return keys.all().stream().map(TokenKey::key).toList();
  }

  @Override
  public List<TokenKey> publishedKeys() {
    ExternalKeys current = keys;
    return current.all().stream().filter(key -> !current.unpublished().contains(key.id())).toList();
  }

  @Override
  public long maxSeconds() {
    return maxSeconds;
  }

  @Override
  public void close() {
    service.close();
  }
}
