package io.binnacle.kernel.admission;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FailureSource;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.metrics.AdmissionMetrics;
import io.binnacle.kernel.metrics.MatchConditionMeter;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.ScopedResource;
import io.binnacle.spi.admission.WebhookCall;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.threads.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The state that admission plugins share while they mutate, or while they validate, one request.
/// Thread-safe.
final class RequestAdmission {
  private final AdmissionRequest original;
  private final RequestScope scope;
  private final AdmissionObjectConverter objects;
  private final AdmissionMetrics metrics;
  private final boolean validating;
  private final Map<String, Object> states = new ConcurrentHashMap<>();
  private final RequestContext requestContext = RequestContext.current();
  private final RequestTrace trace = RequestTrace.current();
  private final AtomicBoolean wasPatched = new AtomicBoolean();
  private volatile boolean reinvocation;
  private volatile boolean reinvocationRequested;
  private volatile boolean webhookRejected;
  private @Nullable Namespace namespace;

  /// The Namespace of the request's object, once it has been read.
  private record Namespace(Optional<ObjectValue> object) {}

  /// @param original the request as it was before mutating admission
  /// @param validating whether this is validating admission
  RequestAdmission(
      AdmissionRequest original,
      RequestScope scope,
      AdmissionObjectConverter objects,
      AdmissionMetrics metrics,
      boolean validating) {
    this.original = original;
    this.scope = scope;
    this.objects = objects;
    this.metrics = metrics;
    this.validating = validating;
  }

  /// Begins the second round if a plugin has asked for it, and returns whether it has.
  boolean startReinvocation() {
    reinvocation = reinvocationRequested;
    return reinvocation;
  }

  /// Returns the error for the denial of a plugin.
  ApiException denial(Status status) {
    return new ApiException(status, webhookRejected ? FailureSource.WEBHOOK : FailureSource.NONE);
  }

  /// Returns the context for a plugin.
  AdmissionContext contextOf(String plugin) {
    return new PluginView(plugin);
  }

  private synchronized Optional<ObjectValue> readNamespace() throws SpiException {
    Namespace cached = namespace;
    if (cached == null) {
      cached = new Namespace(objects.namespace(original));
      namespace = cached;
    }
    return cached.object();
  }

  private final class PluginView implements KernelAdmissionContext {
    private final String plugin;

    /// Whether the latest patch changed the object, even if a default then restored it.
    private volatile boolean differedBeforeDefaults;

    PluginView(String plugin) {
      this.plugin = plugin;
    }

    @Override
    public AdmissionRequest original() {
      return original;
    }

    @Override
    public MetricRegistry metricRegistry() {
      return metrics.registry();
    }

    @Override
    public ResourceCatalog resources() {
      return objects.resources();
    }

    @Override
    public MatchConditionMeter webhookConditions(String name) {
      return metrics.conditions(name, "webhook", webhookType(), original.operation().name());
    }

    @Override
    public MatchConditionMeter policyConditions(String name) {
      // Upstream counts mutating policies as `validate` too.
      return metrics.conditions(name, "policy", "validate", original.operation().name());
    }

    @Override
    public NormalizedObject decode(AdmissionRequest request, ObjectValue document)
        throws IllTypedException {
      wasPatched.set(true);
      return objects.decode(request, document, scope.patchContext(), _ -> {});
    }

    @Override
    public Optional<ObjectValue> namespace() throws SpiException {
      return readNamespace();
    }

    @Override
    public List<EquivalentResource> equivalentResources() {
      return objects.equivalents(original.resource(), original.subresource());
    }

    @Override
    public AdmissionRequest convert(AdmissionRequest request, EquivalentResource target)
        throws SpiException {
      return objects.convert(request, target);
    }

    @Override
    public AdmissionRequest patch(AdmissionRequest request, byte[] patch) throws SpiException {
      differedBeforeDefaults = false;
      return objects.patch(
          request,
          patch,
          scope.patchContext(),
          decoded -> differedBeforeDefaults = !request.object().equals(Optional.of(decoded)));
    }

    @Override
    public boolean countsAsChange(AdmissionRequest request, AdmissionRequest patched) {
      boolean isFirst = !wasPatched.getAndSet(true);
      return !patched.object().equals(request.object())
          || differedBeforeDefaults
          || (isFirst && scope.patchContext().hasPreciseTime().getAsBoolean());
    }

    @Override
    public ObjectValue normalize(AdmissionRequest request, ObjectValue changed) {
      return objects.normalize(request, changed, _ -> {});
    }

    @Override
    public Optional<ScopedResource> findResource(GroupVersionKind kind) {
      return objects.findResource(kind);
    }

    @Override
    public void warn(String text) {
      scope.warnings().accept(text);
    }

    @Override
    public void annotateAudit(String key, String value) {
      scope.auditAnnotations().accept(key, value);
    }

    @Override
    public boolean isReinvocation() {
      return reinvocation;
    }

    @Override
    public void requestReinvocation() {
      reinvocationRequested = true;
    }

    @Override
    public <T> T state(Class<T> type, Supplier<T> initial) {
      return type.cast(states.computeIfAbsent(plugin, _ -> initial.get()));
    }

    @Override
    public Duration remainingTime() {
      return scope.deadline().remaining();
    }

    @Override
    public <T> T withinRequest(Supplier<T> work) {
      return requestContext.call(work::get);
    }

    @Override
    public void recordWebhookCall(WebhookCall call, String configuration, String cause) {
      if (validating) {
        trace.addValidatingWebhook(call.duration());
      } else {
        trace.addMutatingWebhook(call.duration());
      }
      String type = webhookType();
      String operation = original.operation().name();
      boolean rejected =
          switch (call.result()) {
            case ALLOWED, FAILED_OPEN -> false;
            case DENIED, FAILED_CLOSED, SERVER_ERROR -> true;
          };
      metrics.failingWebhooks().record(call, configuration, validating, cause);
      metrics.observeWebhook(
          call.webhook(), type, operation, call.code(), rejected, call.duration());
      if (call.result() == WebhookCall.Result.FAILED_OPEN) {
        metrics.countWebhookFailOpen(call.webhook(), type);
      } else if (rejected) {
        webhookRejected = true;
        metrics.countWebhookRejection(
            call.webhook(), type, operation, errorType(call.result()), call.code());
      }
    }

    private String webhookType() {
      return validating ? "validating" : "admit";
    }

    private static String errorType(WebhookCall.Result result) {
      return switch (result) {
        case FAILED_CLOSED, FAILED_OPEN -> "calling_webhook_error";
        case SERVER_ERROR -> "apiserver_internal_error";
        case ALLOWED, DENIED -> "no_error";
      };
    }
  }
}
