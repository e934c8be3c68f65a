package io.binnacle.kernel.admission;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.metrics.AdmissionMetrics;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Calls the admission plugins in their order. Thread-safe.
///
/// When a plugin fails, the request fails with an error that names the plugin. When a plugin fails
/// because the server could not read objects for it, the client gets the server's own error.
public final class AdmissionChain {
  private static final String MUTATING = "admit";
  private static final String VALIDATING = "validate";

  private final List<MeasuredPlugin> plugins;
  private final AdmissionObjectConverter objects;
  private final AdmissionMetrics metrics;

  /// A plugin with its name and its place in the order.
  ///
  /// @param order plugins with lower numbers are called first
  /// @param isActive whether the plugin is called at all
  public record OrderedPlugin(
      String name, int order, AdmissionPlugin plugin, BooleanSupplier isActive) {
    public OrderedPlugin(String name, int order, AdmissionPlugin plugin) {
      this(name, order, plugin, () -> true);
    }
  }

  /// A plugin with its name in metrics, which is computed once and not for each request.
  private record MeasuredPlugin(
      String name, String metricsName, AdmissionPlugin plugin, BooleanSupplier isActive) {

    static MeasuredPlugin of(OrderedPlugin entry) {
      return new MeasuredPlugin(
          entry.name(), AdmissionChain.metricsName(entry.name()), entry.plugin(), entry.isActive());
    }
  }

  public AdmissionChain(
      List<OrderedPlugin> plugins, AdmissionObjectConverter objects, AdmissionMetrics metrics) {
    this.plugins =
        plugins.stream()
            .sorted(
                Comparator.comparingInt(OrderedPlugin::order).thenComparing(OrderedPlugin::name))
            .map(MeasuredPlugin::of)
            .toList();
    this.objects = objects;
    this.metrics = metrics;
  }

  /// Returns kube-apiserver's name: `NamespaceLifecycle` for `namespace-lifecycle`, and
  /// `DenyServiceExternalIPs` for `deny-service-external-ips`.
  public static String metricsName(String name) {
    return Arrays.stream(name.split("-"))
        .filter(word -> !word.isEmpty())
        .map(
            word ->
                word.equals("ips")
                    ? "IPs"
                    : Character.toUpperCase(word.charAt(0)) + word.substring(1))
        .collect(Collectors.joining());
  }

  /// Calls the mutating plugins and returns the object as they changed it; empty if the request has
  /// none. Calls them all once more if one of them asks for it.
  ///
  /// @throws ApiException when a plugin denies the request
  public Optional<ObjectValue> mutate(AdmissionRequest request, RequestScope scope) {
    RequestAdmission admission =
        new RequestAdmission(request, scope, objects, metrics, /* validating= */ false);
    long start = System.nanoTime();
    boolean rejected = true;
    try {
      AdmissionRequest mutated = mutateOnce(request, scope, admission);
      if (admission.startReinvocation()) {
        mutated = mutateOnce(mutated, scope, admission);
      }
      rejected = false;
      return mutated.object();
    } finally {
      metrics.observeStep(MUTATING, request.operation().name(), rejected, since(start));
    }
  }

  private AdmissionRequest mutateOnce(
      AdmissionRequest request, RequestScope scope, RequestAdmission admission) {
    AdmissionRequest current = request;
    for (MeasuredPlugin entry : plugins) {
      if (entry.plugin() instanceof MutatingAdmission plugin && handles(entry, current)) {
        current = mutate(entry, plugin, current, scope, admission);
      }
    }
    return current;
  }

  private AdmissionRequest mutate(
      MeasuredPlugin entry,
      MutatingAdmission plugin,
      AdmissionRequest request,
      RequestScope scope,
      RequestAdmission admission) {
    long start = System.nanoTime();
    boolean rejected = true;
    try {
      Mutation mutation = plugin.mutate(request, admission.contextOf(entry.name()));
      AdmissionRequest mutated =
          switch (mutation) {
            case Mutation.Unchanged _ -> request;
            case Mutation.Changed changed -> {
              changed.warnings().forEach(scope.warnings());
              yield request.withObject(objects.normalize(request, changed.object()));
            }
            case Mutation.Denied denied -> throw admission.denial(denied.status());
          };
      rejected = false;
      return mutated;
    } catch (SpiException e) {
      throw failed(entry, e);
    } finally {
      observe(entry, MUTATING, request, rejected, start);
    }
  }

  /// Calls the validating plugins.
  ///
  /// @throws ApiException when a plugin denies the request
  public void validate(AdmissionRequest request, RequestScope scope) {
    RequestAdmission admission =
        new RequestAdmission(request, scope, objects, metrics, /* validating= */ true);
    long start = System.nanoTime();
    boolean rejected = true;
    try {
      for (MeasuredPlugin entry : plugins) {
        if (entry.plugin() instanceof ValidatingAdmission plugin && handles(entry, request)) {
          validate(entry, plugin, request, scope, admission);
        }
      }
      rejected = false;
    } finally {
      metrics.observeStep(VALIDATING, request.operation().name(), rejected, since(start));
    }
  }

  private void validate(
      MeasuredPlugin entry,
      ValidatingAdmission plugin,
      AdmissionRequest request,
      RequestScope scope,
      RequestAdmission admission) {
    long start = System.nanoTime();
    boolean rejected = true;
    try {
      switch (plugin.validate(request, admission.contextOf(entry.name()))) {
        case Verdict.Allowed allowed -> allowed.warnings().forEach(scope.warnings());
        case Verdict.Denied denied -> throw admission.denial(denied.status());
      }
      rejected = false;
    } catch (SpiException e) {
      throw failed(entry, e);
    } finally {
      observe(entry, VALIDATING, request, rejected, start);
    }
  }

  private void observe(
      MeasuredPlugin entry, String type, AdmissionRequest request, boolean rejected, long start) {
    metrics.observePlugin(
        entry.metricsName(), type, request.operation().name(), rejected, since(start));
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private static boolean handles(MeasuredPlugin entry, AdmissionRequest request) {
    AdmissionPlugin plugin = entry.plugin();
    if (!entry.isActive().getAsBoolean()
        || !plugin.handles(request.operation(), request.resource(), request.subresource())) {
      return false;
    }
    if (request.dryRun() && plugin.sideEffects()) {
      throw ApiErrors.badRequest(
          "admission plugin \""
              + entry.name()
              + "\" has side effects and does not support dry run");
    }
    return true;
  }

  private static ApiException failed(MeasuredPlugin entry, SpiException cause) {
    return ApiException.causeOf(cause)
        .orElseGet(
            () ->
                ApiErrors.internal(
                    "admission plugin \"" + entry.name() + "\" failed: " + cause.getMessage(),
                    cause));
  }
}
