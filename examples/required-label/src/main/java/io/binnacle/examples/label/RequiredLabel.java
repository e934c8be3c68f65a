package io.binnacle.examples.label;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Requires a label in both phases of admission: as a mutating plugin it sets the default value, if
/// there is one; as a validating plugin, after all changes, it denies objects without the label.
///
/// Immutable, thread-safe.
final class RequiredLabel implements MutatingAdmission, ValidatingAdmission {
  private final RequiredLabelPlugin.Config config;

  RequiredLabel(RequiredLabelPlugin.Config config) {
    this.config = config;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    boolean writes = operation == Operation.CREATE || operation == Operation.UPDATE;
    return writes && subresource.isEmpty() && config.resources().contains(resource.resource());
  }

  @Override
  public Mutation mutate(AdmissionRequest request) {
    if (config.usual().isEmpty() || isAcceptable(request)) {
      return new Mutation.Unchanged();
    }
    String value = config.usual().get();
    return new Mutation.Changed(
        request
            .object()
            .orElseThrow()
            .withAt(Value.of(value), "metadata", "labels", config.label()),
        List.of("label " + config.label() + " was set to " + value + " by required-label"));
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    if (isAcceptable(request)) {
      return Verdict.allowed();
    }
    String message =
        "%s \"%s\" is forbidden: the label %s is required"
            .formatted(request.resource().resource(), request.key().name(), config.label());
    return new Verdict.Denied(Status.failure(403, "Forbidden", message));
  }

  private boolean isAcceptable(AdmissionRequest request) {
    String value =
        request.object().orElseThrow().text("metadata", "labels", config.label()).orElse("");
    return !value.isEmpty() || config.exemptNamespaces().contains(request.key().namespace());
  }
}
