package io.binnacle.authz.webhook;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Default;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.EvaluationException;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ReviewClient;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Authorizes requests by sending SubjectAccessReviews to a webhook. Caches its decisions.
/// Thread-safe; blocks.
public final class WebhookAuthorizer implements Authorizer, Lifecycle, Checkable {
  private static final int MAX_CACHED_DECISIONS = 8192;

  /// Longer requests are not cached, since clients choose their length.
  private static final int MAX_CACHED_LENGTH = 10_000;

  private static final int GATEWAY_TIMEOUT = 504;

  /// The effect of a failed call.
  public enum FailurePolicy {
    /// The next authorizer decides.
    NO_OPINION,
    /// The request is refused.
    DENY
  }

  /// @param name the webhook's name in metrics
  /// @param kubeconfig a kubeconfig with the webhook's address and credentials; required
  /// @param version the SubjectAccessReview version to send: `v1` or `v1beta1`
  /// @param timeout how long to wait for a response; at most 30 seconds
  /// @param authorizedTtl how long to cache "authorized" responses; `0s` disables caching
  /// @param unauthorizedTtl how long to cache "unauthorized" responses; `0s` disables caching
  /// @param failurePolicy what to do if the webhook fails: consult the next authorizer, or deny the
  ///   request
  /// @param matchConditions CEL expressions on `request`; the webhook is called only if all are
  ///   true
  public record Configuration(
      @Default("default") String name,
      Optional<Path> kubeconfig,
      @Default("v1beta1") String version,
      @Default("30s") Duration timeout,
      @Default("5m") Duration authorizedTtl,
      @Default("30s") Duration unauthorizedTtl,
      @Default("no-opinion") FailurePolicy failurePolicy,
      List<String> matchConditions) {}

  private final Configuration configuration;
  private final Path kubeconfig;
  private final PluginContext context;
  private final MatchConditions conditions;
  private final BoundedCache<AccessRequest, Decision> cache;
  private final WebhookMetrics metrics;
  private volatile Supplier<Optional<ReviewClient>> client = Optional::empty;

  /// @throws SpiException when a match condition cannot be compiled
  WebhookAuthorizer(Configuration configuration, Path kubeconfig, PluginContext context)
      throws SpiException {
    this.configuration = configuration;
    this.kubeconfig = kubeconfig;
    this.context = context;
    this.conditions = MatchConditions.compile(configuration.matchConditions(), context);
    this.cache = new BoundedCache<>(MAX_CACHED_DECISIONS, context.clock(), this::ttl);
    this.metrics = new WebhookMetrics(context.kubernetesMeters(), configuration.name());
  }

  public static WebhookAuthorizer of(Configuration configuration, PluginContext context)
      throws SpiException {
    Path kubeconfig =
        configuration
            .kubeconfig()
            .orElseThrow(
                () ->
                    SpiException.misconfigured(
                        "authorization-mode Webhook's authorization config file not passed; set"
                            + " --authorization-webhook-config-file"));
    if (!configuration.version().equals("v1") && !configuration.version().equals("v1beta1")) {
      throw SpiException.misconfigured(
          "unsupported webhook authorizer version \""
              + configuration.version()
              + "\", supported versions are \"v1\", \"v1beta1\"");
    }
    return new WebhookAuthorizer(configuration, kubeconfig, context);
  }

  @Override
  public void check() throws SpiException {
    context.reviewClient(kubeconfig);
  }

  @Override
  public void start() throws SpiException {
    client =
        context.watchFiles(
            List.of(kubeconfig), () -> Optional.of(context.reviewClient(kubeconfig)));
  }

  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) {
    return RuleSet.incomplete("webhook authorizer does not support user rule resolution");
  }

  @Override
  public Decision authorize(AccessRequest request) throws SpiException {
    if (!matches(request)) {
      return Decision.noOpinion();
    }
    Optional<Decision> cached = cache.find(request);
    if (cached.isPresent()) {
      return cached.get();
    }
    ObjectValue status = call(request).object("status").orElse(ObjectValue.empty());
    boolean isAllowed = status.flag("allowed");
    String reason = status.text("reason").orElse("");
    if (status.flag("denied")) {
      if (isAllowed) {
        throw new EvaluationException(
            "webhook subject access review returned both allow and deny response",
            /* isDenial= */ true,
            new IllegalStateException(reason));
      }
      return remember(request, new Decision.Deny(reason));
    }
    return remember(
        request, isAllowed ? new Decision.Allow(reason) : new Decision.NoOpinion(reason));
  }

  private Decision remember(AccessRequest request, Decision decision) {
    if (ttl(decision).isPositive() && length(request) < MAX_CACHED_LENGTH) {
      cache.put(request, decision);
    }
    return decision;
  }

  private Duration ttl(Decision decision) {
    return decision instanceof Decision.Allow
        ? configuration.authorizedTtl()
        : configuration.unauthorizedTtl();
  }

  private static int length(AccessRequest request) {
    return request.verb().length()
        + switch (request) {
          case PathAccess access -> access.path().length();
          case ResourceAccess access ->
              access.namespace().length()
                  + access.group().length()
                  + access.version().length()
                  + access.resource().length()
                  + access.subresource().length()
                  + access.name().length()
                  + access.selectors().toString().length();
        };
  }

  private boolean matches(AccessRequest request) throws EvaluationException {
    if (conditions.isEmpty()) {
      return true;
    }
    long started = System.nanoTime();
    try {
      boolean matches = conditions.match(request);
      if (!matches) {
        metrics.countExclusion();
      }
      return matches;
    } catch (SpiException e) {
      metrics.countConditionError();
      throw failure(e);
    } finally {
      metrics.recordConditions(Duration.ofNanos(System.nanoTime() - started));
    }
  }

  private ObjectValue call(AccessRequest request) throws EvaluationException {
    long started = System.nanoTime();
    String result = "success";
    try {
      return client
          .get()
          .orElseThrow(() -> new IllegalStateException("not started"))
          .review(AccessReview.of(request, configuration.version()), configuration.timeout());
    } catch (CallFailure e) {
      boolean isTimeout =
          e.statusCode() == GATEWAY_TIMEOUT
              || String.valueOf(e.getMessage()).contains("deadline exceeded");
      result = isTimeout ? "timeout" : "error";
      if (configuration.failurePolicy() == FailurePolicy.NO_OPINION) {
        metrics.countFailOpen(result);
      }
      throw failure(e);
    } finally {
      metrics.recordCall(result, Duration.ofNanos(System.nanoTime() - started));
    }
  }

  private EvaluationException failure(SpiException cause) {
    return new EvaluationException(
        String.valueOf(cause.getMessage()),
        configuration.failurePolicy() == FailurePolicy.DENY,
        cause);
  }
}
