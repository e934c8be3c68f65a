package io.binnacle.admissionpolicy;

import io.binnacle.admissionpolicy.MutatingExpressions.PolicyMutation;
import io.binnacle.admissionpolicy.SelectedPolicy.Applicable;
import io.binnacle.admissionpolicy.SelectedPolicy.Misconfigured;
import io.binnacle.cel.value.CelValue;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Evaluates MutatingAdmissionPolicies for a request, with upstream's order and messages. Confined
/// to the thread of the request.
final class MutatingEvaluation {
  private final PolicyRequest request;
  private final Authorizer authorizer;
  private final ObjectPatcher patcher;
  private final List<Refusal> refusals = new ArrayList<>();

  /// The request as converted for each resource that policies match, with the changes so far. Like
  /// upstream, a policy does not see the changes of policies that match another version of the
  /// resource.
  private final Map<EquivalentResource, AdmissionRequest> requestsByResource = new HashMap<>();

  /// Selects the uses of policies whose mutations this round applies.
  private final Predicate<Use> due;

  /// The uses of policies with the reinvocation policy `IfNeeded` that have matched.
  private final Set<Use> repeatable = new HashSet<>();

  /// The request with the last change; null if there is none.
  private @Nullable AdmissionRequest changed;

  /// @param reason the reason in the response
  private record Refusal(String message, String reason) {}

  /// A policy with one of its bindings and one of the binding's parameters.
  private record Use(String policy, String binding, Optional<ObjectKey> parameter) {}

  /// What the second round must know of the first. As in Kubernetes, it repeats either all
  /// repeatable uses or none: none only if no mutation was applied and no other plugin has changed
  /// the object.
  ///
  /// @param untouched the object, if no mutation was applied to it
  private record FirstRound(Set<Use> repeatable, Optional<ObjectValue> untouched) {
    static final FirstRound NONE = new FirstRound(Set.of(), Optional.empty());

    Predicate<Use> dueFor(Optional<ObjectValue> object) {
      return untouched.equals(object) ? _ -> false : repeatable::contains;
    }
  }

  MutatingEvaluation(PolicyRequest request, Authorizer authorizer) {
    this.request = request;
    this.authorizer = authorizer;
    this.due =
        request.context().isReinvocation()
            ? request
                .context()
                .state(FirstRound.class, () -> FirstRound.NONE)
                .dueFor(request.request().object())
            : _ -> true;
    this.patcher = new ObjectPatcher(request.request().kind(), request.context());
  }

  Mutation mutate(List<SelectedPolicy<MutatingExpressions>> selected) throws SpiException {
    // Like upstream, handles the misconfigured policies first: the response has the message of the
    // first refusal.
    for (SelectedPolicy<MutatingExpressions> candidate : selected) {
      if (candidate instanceof Misconfigured<MutatingExpressions> misconfigured) {
        refuse(
            misconfigured.policy(), misconfigured.binding(), misconfigured.message(), "Forbidden");
      }
    }
    for (SelectedPolicy<MutatingExpressions> candidate : selected) {
      if (candidate instanceof Applicable<MutatingExpressions> applicable) {
        evaluate(applicable);
      }
    }
    if (!refusals.isEmpty()) {
      return new Mutation.Denied(status());
    }
    AdmissionRequest last = changed;
    Optional<ObjectValue> untouched = last == null ? request.request().object() : Optional.empty();
    request.context().state(FirstRound.class, () -> new FirstRound(repeatable, untouched));
    if (last == null) {
      return new Mutation.Unchanged();
    }
    request.context().requestReinvocation();
    ObjectValue result =
        request
            .context()
            .convert(
                last,
                new EquivalentResource(request.request().resource(), request.request().kind()))
            .object()
            .orElseThrow();
    return new Mutation.Changed(result, List.of());
  }

  private void evaluate(Applicable<MutatingExpressions> applicable) throws SpiException {
    BoundPolicy<MutatingExpressions> policy = applicable.policy();
    PolicyBinding binding = applicable.binding();
    try {
      if (!requestsByResource.containsKey(applicable.resource())) {
        requestsByResource.put(applicable.resource(), request.convertTo(applicable.resource()));
      }
    } catch (SpiException failure) {
      refuse(
          policy,
          Optional.empty(),
          "failed to configure policy: " + failure.getMessage(),
          "Forbidden");
      return;
    }
    CelValue namespace = policy.expressions().shared().namespace(request);
    boolean hidesKind = policy.parameterKind().filter(this::isBuiltIn).isPresent();
    for (Optional<ObjectValue> parameter : applicable.parameters()) {
      try {
        Optional<ObjectValue> shown =
            hidesKind ? parameter.map(MutatingEvaluation::withoutKind) : parameter;
        Use use = new Use(policy.name(), binding.name(), parameter.map(MutatingEvaluation::key));
        if (matches(applicable, shown) && due.test(use)) {
          if (policy.expressions().isReinvoked()) {
            repeatable.add(use);
          }
          if (currentRequest(applicable).object().isPresent()) {
            policy.expressions().mutations().forEach(m -> apply(m, applicable, shown, namespace));
          }
        }
      } catch (PolicyFailure failure) {
        refuse(policy, Optional.of(binding), String.valueOf(failure.getMessage()), "Invalid");
      }
    }
  }

  private boolean isBuiltIn(GroupVersionKind kind) {
    ResourceCatalog resources = request.context().resources();
    return resources
        .ofKind(kind)
        .flatMap(resource -> resources.findServed(resource.address()))
        .flatMap(ServedResource::goType)
        .isPresent();
  }

  /// Returns a parameter as upstream shows it to mutations if its kind is built in.
  private static ObjectValue withoutKind(ObjectValue parameter) {
    return parameter.without("apiVersion").without("kind");
  }

  private static ObjectKey key(ObjectValue object) {
    return new ObjectKey(Metadata.text(object, "namespace"), Metadata.name(object));
  }

  private boolean matches(
      Applicable<MutatingExpressions> applicable, Optional<ObjectValue> parameter)
      throws PolicyFailure {
    BoundPolicy<MutatingExpressions> policy = applicable.policy();
    return policy
        .expressions()
        .shared()
        .match(policy.name(), request, currentRequest(applicable), parameter, authorizer);
  }

  private AdmissionRequest currentRequest(Applicable<MutatingExpressions> applicable) {
    return requestsByResource.getOrDefault(applicable.resource(), request.request());
  }

  /// Applies one mutation. If it fails, later ones are still applied.
  private void apply(
      PolicyMutation mutation,
      Applicable<MutatingExpressions> applicable,
      Optional<ObjectValue> parameter,
      CelValue namespace) {
    AdmissionRequest current = currentRequest(applicable);
    ExpressionEvaluator.Inputs inputs =
        new ExpressionEvaluator.Inputs(
            new RequestValues(request.request(), current, applicable.resource().resource()),
            namespace,
            RequestValues.valueOf(parameter),
            Optional.of(authorizer));
    ExpressionEvaluator evaluator =
        applicable
            .policy()
            .expressions()
            .shared()
            .evaluator(request, inputs, SharedExpressions.BUDGET);
    PolicyMeter meter = PolicyMeter.of(request, applicable);
    long start = System.nanoTime();
    try {
      AdmissionRequest patched = current.withObject(patcher.patch(current, mutation, evaluator));
      requestsByResource.put(applicable.resource(), patched);
      changed = patched;
      meter.recordMutation(Duration.ofNanos(System.nanoTime() - start));
    } catch (PolicyFailure failure) {
      String message = String.valueOf(failure.getMessage());
      refuse(applicable.policy(), Optional.of(applicable.binding()), message, "Invalid");
      meter.recordFailedMutation(message, Duration.ofNanos(System.nanoTime() - start));
    }
  }

  private void refuse(
      BoundPolicy<?> policy, Optional<PolicyBinding> binding, String message, String reason) {
    if (!policy.ignoresFailures()) {
      String by =
          binding
              .map(
                  policyBinding ->
                      "'" + policy.name() + "' with binding '" + policyBinding.name() + "'")
              .orElse("\"" + policy.name() + "\"");
      refusals.add(new Refusal("policy " + by + " denied request: " + message, reason));
    }
  }

  /// Returns the status for the refusals. As in kube-apiserver, it is that of a forbidden request,
  /// with the message and the reason of the first refusal.
  private Status status() {
    Refusal first = refusals.getFirst();
    Status.Details details = request.details(refusals.stream().map(Refusal::message).toList());
    return new Status(403, first.reason(), first.message(), Optional.of(details));
  }
}
