package io.binnacle.kernel.admission;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.metrics.AdmissionMetrics;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.threads.ClientThreadLimit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Calls the admission plugins in their order. Thread-safe.
///
/// When a plugin fails, the request fails with an error that names the plugin. When a plugin fails
/// because the server could not read objects for it, the client gets the server's own error.
public final class AdmissionChain {
  private static final String MUTATING = "admit";
  private static final String VALIDATING = "validate";

  /// Far more than a cluster uses at a time. Reached only if many CRDs come and go.
  private static final int MAX_TARGETS = 2_000;

  private final List<OrderedPlugin> plugins;

  private final AdmissionObjectConverter objects;
  private final AdmissionMetrics metrics;
  private volatile @Nullable KnownSteps known;

  /// The steps depend on the versions in which a resource is served.
  private record KnownSteps(ResourceCatalog resources, Map<Target, Steps> byTarget) {}

  /// A plugin with its name and its place in the order.
  ///
  /// @param order plugins with lower numbers are called first
  public record OrderedPlugin(String name, int order, AdmissionPlugin plugin) {}

  /// What decides which plugins handle a request.
  private record Target(Operation operation, GroupVersionResource resource, String subresource) {}

  /// The calls for one [Target], in their order.
  private record Steps(
      List<Step<MutatingAdmission>> mutating,
      AdmissionMetrics.Timer mutation,
      List<Step<ValidatingAdmission>> validating,
      AdmissionMetrics.Timer validation) {}

  /// @param version what the plugin handles, if that is not the request's version
  private record Step<P extends AdmissionPlugin>(
      String name, P plugin, Optional<EquivalentResource> version, AdmissionMetrics.Timer timer) {

    /// Returns the request as the plugin gets it.
    AdmissionRequest prepare(AdmissionRequest request, RequestAdmission admission)
        throws SpiException {
      AdmissionRequest own = request.withContext(admission.contextOf(name));
      return version.isPresent() ? own.context().convert(own, version.get()) : own;
    }

    /// @throws ApiException if the plugin cannot take part in a dry run
    void checkDryRun(AdmissionRequest request) {
      if (request.dryRun() && plugin.sideEffects()) {
        throw ApiErrors.badRequest(
            "admission plugin \"" + name + "\" has side effects and does not support dry run");
      }
    }

    void warn(List<String> warnings, RequestScope scope) {
      warnings.forEach(scope.warnings());
      AdmissionWarnings.report(name, warnings);
    }

    ApiException failed(SpiException cause) {
      return ApiException.causeOf(cause)
          .orElseGet(
              () ->
                  ApiErrors.internal(
                      "admission plugin \"" + name + "\" failed: " + cause.getMessage(), cause));
    }
  }

  public AdmissionChain(
      List<OrderedPlugin> plugins, AdmissionObjectConverter objects, AdmissionMetrics metrics) {
    this.plugins =
        plugins.stream()
            .sorted(
                Comparator.comparingInt(OrderedPlugin::order).thenComparing(OrderedPlugin::name))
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

  private Steps stepsOf(AdmissionRequest request) {
    Target target = new Target(request.operation(), request.resource(), request.subresource());
    Map<Target, Steps> stepsByTarget = knownSteps();
    Steps steps = stepsByTarget.get(target);
    if (steps == null) {
      String operation = target.operation().name();
      steps =
          new Steps(
              select(MutatingAdmission.class, MUTATING, target),
              metrics.stepTimer(MUTATING, operation),
              select(ValidatingAdmission.class, VALIDATING, target),
              metrics.stepTimer(VALIDATING, operation));
      if (stepsByTarget.size() >= MAX_TARGETS) {
        stepsByTarget.clear();
      }
      stepsByTarget.put(target, steps);
    }
    return steps;
  }

  @SuppressWarnings("ReferenceEquality") // A catalog is replaced when it changes.
  private Map<Target, Steps> knownSteps() {
    ResourceCatalog resources = objects.resources();
    KnownSteps current = known;
    if (current == null || current.resources() != resources) {
      current = new KnownSteps(resources, new ConcurrentHashMap<>());
      known = current;
    }
    return current.byTarget();
  }

  private <P extends AdmissionPlugin> List<Step<P>> select(
      Class<P> phase, String type, Target target) {
    List<Step<P>> steps = new ArrayList<>();
    List<EquivalentResource> otherVersions =
        objects.equivalents(target.resource(), target.subresource()).stream()
            .filter(other -> other.resource().group().equals(target.resource().group()))
            .toList();
    for (OrderedPlugin entry : plugins) {
      AdmissionPlugin plugin = entry.plugin();
      if (!phase.isInstance(plugin)) {
        continue;
      }
      Predicate<GroupVersionResource> handles =
          resource -> plugin.handles(target.operation(), resource, target.subresource());
      boolean handlesAsSent = handles.test(target.resource());
      Optional<EquivalentResource> version =
          handlesAsSent
              ? Optional.empty()
              : otherVersions.stream().filter(other -> handles.test(other.resource())).findFirst();
      if (handlesAsSent || version.isPresent()) {
        AdmissionMetrics.Timer timer =
            metrics.pluginTimer(metricsName(entry.name()), type, target.operation().name());
        steps.add(new Step<>(entry.name(), phase.cast(plugin), version, timer));
      }
    }
    return steps;
  }

  /// Calls the mutating plugins and returns the object as they changed it; empty if the request has
  /// none. Calls them all once more if one of them asks for it.
  ///
  /// @throws ApiException when a plugin denies the request
  public Optional<ObjectValue> mutate(AdmissionRequest request, RequestScope scope) {
    Steps steps = stepsOf(request);
    RequestAdmission admission =
        new RequestAdmission(request, scope, objects, metrics, /* validating= */ false);
    long start = System.nanoTime();
    boolean rejected = true;
    try {
      AdmissionRequest mutated = mutateOnce(steps, request, scope, admission);
      if (admission.startReinvocation()) {
        mutated = mutateOnce(steps, mutated, scope, admission);
      }
      rejected = false;
      return mutated.object();
    } finally {
      steps.mutation().observeSince(start, rejected);
    }
  }

  private AdmissionRequest mutateOnce(
      Steps steps, AdmissionRequest request, RequestScope scope, RequestAdmission admission) {
    AdmissionRequest current = request;
    for (Step<MutatingAdmission> step : steps.mutating()) {
      step.checkDryRun(current);
      ClientThreadLimit.awaitTurn();
      current = mutate(step, current, scope, admission);
    }
    return current;
  }

  private AdmissionRequest mutate(
      Step<MutatingAdmission> step,
      AdmissionRequest request,
      RequestScope scope,
      RequestAdmission admission) {
    long start = System.nanoTime();
    boolean rejected = true;
    try {
      boolean writes =
          request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE;
      if (!writes && !step.plugin().seesDeleteAndConnect()) {
        rejected = false;
        return request;
      }
      AdmissionRequest prepared = step.prepare(request, admission);
      Mutation mutation = step.plugin().mutate(prepared);
      AdmissionRequest mutated =
          switch (mutation) {
            case Mutation.Unchanged _ -> request;
            case Mutation.Changed changed -> {
              step.warn(changed.warnings(), scope);
              AdmissionRequest asSent =
                  objects.convert(
                      prepared.withObject(changed.object()),
                      new EquivalentResource(request.resource(), request.kind()));
              yield request.withObject(
                  objects.normalize(request, asSent.object().orElseThrow(), scope.warnings()));
            }
            case Mutation.Denied denied -> throw admission.denial(denied.status());
          };
      rejected = false;
      return mutated;
    } catch (SpiException e) {
      throw step.failed(e);
    } finally {
      step.timer().observeSince(start, rejected);
    }
  }

  /// Calls the validating plugins.
  ///
  /// @throws ApiException when a plugin denies the request
  public void validate(AdmissionRequest request, RequestScope scope) {
    Steps steps = stepsOf(request);
    RequestAdmission admission =
        new RequestAdmission(request, scope, objects, metrics, /* validating= */ true);
    long start = System.nanoTime();
    boolean rejected = true;
    try {
      for (Step<ValidatingAdmission> step : steps.validating()) {
        step.checkDryRun(request);
        ClientThreadLimit.awaitTurn();
        validate(step, ValidatingAdmission::validate, request, scope, admission);
      }
      rejected = false;
    } finally {
      steps.validation().observeSince(start, rejected);
    }
  }

  /// Asks the validating plugins about an object that a client restores.
  ///
  /// @throws ApiException when a plugin denies the request
  public void validateRestored(AdmissionRequest request, RequestScope scope) {
    RequestAdmission admission =
        new RequestAdmission(request, scope, objects, metrics, /* validating= */ true);
    for (Step<ValidatingAdmission> step : stepsOf(request).validating()) {
      validate(step, ValidatingAdmission::validateRestored, request, scope, admission);
    }
  }

  private interface Validation {
    Verdict by(ValidatingAdmission plugin, AdmissionRequest request) throws SpiException;
  }

  private static void validate(
      Step<ValidatingAdmission> step,
      Validation validation,
      AdmissionRequest request,
      RequestScope scope,
      RequestAdmission admission) {
    long start = System.nanoTime();
    boolean rejected = true;
    try {
      switch (validation.by(step.plugin(), step.prepare(request, admission))) {
        case Verdict.Allowed allowed -> step.warn(allowed.warnings(), scope);
        case Verdict.Denied denied -> throw admission.denial(denied.status());
      }
      rejected = false;
    } catch (SpiException e) {
      throw step.failed(e);
    } finally {
      step.timer().observeSince(start, rejected);
    }
  }
}
