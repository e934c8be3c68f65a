package io.binnacle.server.storage;

import io.binnacle.apis.rbac.EscalationCheck;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.admission.AdmissionPatchContext;
import io.binnacle.kernel.admission.RequestScope;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.write.AdmissionControl;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Adapts admission and authorization to the interfaces of `kernel.operation`.
final class DispatcherAdapters {

  private DispatcherAdapters() {}

  /// Returns an admission control that runs the admission plugins and the checks that cannot be
  /// disabled: the check against privilege escalation after mutating admission, the others on the
  /// object as it will be stored.
  static AdmissionControl admissionControl(
      AdmissionChain chain, EscalationCheck escalation, List<Consumer<AdmissionRequest>> checks) {
    return new AdmissionControl() {
      @Override
      public Optional<ObjectValue> mutate(
          AdmissionRequest request, OperationRequest origin, AdmissionPatchContext patches) {
        Optional<ObjectValue> object = chain.mutate(request, scope(origin, patches));
        object.ifPresent(mutated -> escalation.check(request, mutated));
        return object;
      }

      @Override
      public void validate(AdmissionRequest request, OperationRequest origin) {
        checks.forEach(check -> check.accept(request));
        chain.validate(request, scope(origin, AdmissionPatchContext.NONE));
      }

      @Override
      public void validateRestored(AdmissionRequest request, OperationRequest origin) {
        checks.forEach(check -> check.accept(request));
        chain.validateRestored(request, scope(origin, AdmissionPatchContext.NONE));
      }
    };
  }

  private static RequestScope scope(OperationRequest request, AdmissionPatchContext patches) {
    return new RequestScope(
        request.warnings()::add, request.audit()::annotate, request.deadline(), patches);
  }

  /// Requires the permission to `create`, which an update needs if it creates the object.
  static void requireCreatePermission(AuthorizationChain authorization, OperationRequest request) {
    authorization.require(access(request, "create"));
  }

  /// Returns why a user lacks the permission to `create` the subresource, which connecting to a pod
  /// by GET requires; empty when the user has it.
  static Optional<String> connectionRefusal(
      AuthorizationChain authorization, OperationRequest request) {
    return refusal(authorization, request, "create");
  }

  /// Returns why a user may not use a verb on the object of a request; empty when the user may.
  static Optional<String> refusal(
      AuthorizationChain authorization, OperationRequest request, String verb) {
    Decision decision = authorization.decide(access(request, verb));
    return decision instanceof Decision.Allow ? Optional.empty() : Optional.of(decision.reason());
  }

  private static AccessRequest access(OperationRequest request, String verb) {
    return new AccessRequest.ResourceAccess(
        request.user(),
        verb,
        request.resource().group(),
        request.resource().version(),
        request.resource().resource(),
        request.subresource(),
        request.namespace(),
        request.name());
  }
}
