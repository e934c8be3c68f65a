package io.binnacle.admissionpolicy;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import java.util.List;
import java.util.Optional;

/// Evaluates MutatingAdmissionPolicies. Thread-safe.
final class MutatingPolicies extends PolicyAdmission<MutatingExpressions>
    implements MutatingAdmission {

  MutatingPolicies(PolicySettings settings, PluginContext context) {
    super(
        settings,
        context,
        new PolicySource<>(
            "MutatingAdmissionPolicy",
            "mutatingadmissionpolicies",
            "mutatingadmissionpolicybindings",
            spec -> MutatingExpressions.of(context.kubernetesFeatures().version(), spec)));
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation != Operation.DELETE && isSubjectToPolicies(resource);
  }

  @Override
  public Mutation mutate(AdmissionRequest admissionRequest, AdmissionContext context)
      throws SpiException {
    PolicyRequest request = request(admissionRequest, context);
    Optional<Status> notReady = refusalIfNotReady(request);
    if (notReady.isPresent()) {
      return new Mutation.Denied(notReady.get());
    }
    List<SelectedPolicy<MutatingExpressions>> selected = select(request);
    return selected.isEmpty()
        ? new Mutation.Unchanged()
        : new MutatingEvaluation(request, cachingAuthorizer()).mutate(selected);
  }
}
