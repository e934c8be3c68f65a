package io.binnacle.admissionpolicy;

import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A policy that matches a request, with one of its bindings: it can be evaluated, or it is
/// misconfigured.
///
/// @param <E> the type of the policy's compiled expressions
sealed interface SelectedPolicy<E> {

  BoundPolicy<E> policy();

  /// The policy can be evaluated.
  ///
  /// @param resource the resource for which the expressions are written
  /// @param parameters the values of `params`: the policy is evaluated once for each. An empty one
  ///   stands for null
  record Applicable<E>(
      BoundPolicy<E> policy,
      PolicyBinding binding,
      EquivalentResource resource,
      List<Optional<ObjectValue>> parameters)
      implements SelectedPolicy<E> {}

  /// The policy or the binding cannot be applied to the request because of its configuration.
  ///
  /// @param binding the binding at fault; empty for the policy
  /// @param reason what is wrong
  record Misconfigured<E>(BoundPolicy<E> policy, Optional<PolicyBinding> binding, String reason)
      implements SelectedPolicy<E> {

    /// Returns the message for the client if the request is denied.
    String message() {
      return "failed to configure " + (binding.isEmpty() ? "policy: " : "binding: ") + reason;
    }
  }

  /// Selects the policies for a request.
  ///
  /// @param objects reads parameters
  /// @throws SpiException when objects cannot be read now
  static <E> List<SelectedPolicy<E>> select(
      PolicyIndex<E> index, PolicyRequest request, ObjectReader objects) throws SpiException {
    List<SelectedPolicy<E>> selected = new ArrayList<>();
    for (BoundPolicy<E> policy : index.find(request)) {
      try {
        Optional<EquivalentResource> matched = policy.criteria().match(request);
        if (matched.isPresent()) {
          Optional<ResourceDefinition> parameters = parameterResource(policy, request);
          for (PolicyBinding binding : policy.bindings()) {
            select(policy, binding, matched.get(), parameters, request, objects)
                .ifPresent(selected::add);
          }
        }
      } catch (SpiException e) {
        selected.add(new Misconfigured<>(policy, Optional.empty(), reason(e)));
      }
    }
    return selected;
  }

  private static <E> Optional<ResourceDefinition> parameterResource(
      BoundPolicy<E> policy, PolicyRequest request) throws SpiException {
    if (policy.parameterKind().isEmpty()) {
      return Optional.empty();
    }
    GroupVersionKind kind = policy.parameterKind().get();
    Optional<ResourceDefinition> resource = request.context().resources().enabled().ofKind(kind);
    if (resource.isEmpty()) {
      throw new PolicyFailure(
          "failed to find resource referenced by paramKind: '"
              + PolicyRequest.describe(kind)
              + "'");
    }
    return resource;
  }

  private static <E> Optional<SelectedPolicy<E>> select(
      BoundPolicy<E> policy,
      PolicyBinding binding,
      EquivalentResource resource,
      Optional<ResourceDefinition> parameterResource,
      PolicyRequest request,
      ObjectReader objects)
      throws SpiException {
    try {
      if (binding.criteria().isPresent() && binding.criteria().get().match(request).isEmpty()) {
        return Optional.empty();
      }
      if (parameterResource.isEmpty() || binding.parameters().isEmpty()) {
        return Optional.of(new Applicable<>(policy, binding, resource, List.of(Optional.empty())));
      }
      List<ObjectValue> parameters =
          binding
              .parameters()
              .get()
              .find(parameterResource.get(), RequestValues.namespaceOf(request.request()), objects);
      return parameters.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Applicable<>(
                  policy, binding, resource, parameters.stream().map(Optional::of).toList()));
    } catch (SpiException e) {
      return Optional.of(new Misconfigured<>(policy, Optional.of(binding), reason(e)));
    }
  }

  /// Returns the message of an error in a policy or a binding.
  ///
  /// @throws SpiException the failure itself if neither is at fault, so that the client tries again
  private static String reason(SpiException failure) throws SpiException {
    if (failure.kind() != ErrorKind.CALLER) {
      throw failure;
    }
    return String.valueOf(failure.getMessage());
  }
}
