package io.binnacle.authz.webhook;

import io.binnacle.authz.webhook.WebhookPlugin.Configuration;
import io.binnacle.authz.webhook.WebhookPlugin.FailurePolicy;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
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
final class WebhookAuthorizer implements Authorizer, Lifecycle, Checkable {
  private static final int GATEWAY_TIMEOUT = 504;

  private final Configuration configuration;
  private final Path kubeconfig;
  private final PluginContext context;
  private final MatchConditions conditions;
  private final DecisionCache cache;
  private final WebhookMetrics metrics;
  private volatile Supplier<Optional<ReviewClient>> client = Optional::empty;

  /// @throws SpiException when a match condition cannot be compiled
  WebhookAuthorizer(Configuration configuration, Path kubeconfig, PluginContext context)
      throws SpiException {
    this.configuration = configuration;
    this.kubeconfig = kubeconfig;
    this.context = context;
    this.conditions = MatchConditions.compile(configuration.matchConditions(), context);
    this.cache =
        new DecisionCache(
            context.clock(), configuration.authorizedTtl(), configuration.unauthorizedTtl());
    this.metrics = new WebhookMetrics(context.kubernetesMeters(), configuration.name());
  }

  @Override
  public void check() throws SpiException {
    var _ = context.reviewClient(kubeconfig);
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
    cache.put(request, decision);
    return decision;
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
