package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import java.util.List;
import java.util.Optional;

/// Evaluates MutatingAdmissionPolicies, unless their feature gate is disabled. Thread-safe.
final class MutatingPolicies extends PolicyAdmission<MutatingExpressions>
    implements MutatingAdmission {
  private final boolean isEnabled;

  MutatingPolicies(PolicySettings settings, PluginContext context) {
    super(
        settings,
        context,
        new PolicySource<>(
            "MutatingAdmissionPolicy",
            "mutatingadmissionpolicies",
            "mutatingadmissionpolicybindings",
            spec -> MutatingExpressions.of(context.kubernetesFeatures().version(), spec)));
    this.isEnabled =
        FeatureGate.MUTATING_ADMISSION_POLICY.isEnabledIn(context.kubernetesFeatures());
  }

  @Override
  public void start() throws SpiException {
    if (isEnabled) {
      super.start();
    }
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isEnabled && operation != Operation.DELETE && isSubjectToPolicies(resource);
  }

  @Override
  public Mutation mutate(AdmissionRequest admissionRequest) throws SpiException {
    PolicyRequest request = request(admissionRequest, admissionRequest.context());
    Optional<Status> notReady = refusalIfNotReady(request);
    if (notReady.isPresent()) {
      return new Mutation.Denied(notReady.get());
    }
    List<SelectedPolicy<MutatingExpressions>> selected = select(request);
    return selected.isEmpty()
        ? new Mutation.Unchanged()
        : new MutatingEvaluation(request, cachingAuthorizer()).mutate(selected);
  }

  @Override
  public boolean seesDeleteAndConnect() {
    return true;
  }
}
