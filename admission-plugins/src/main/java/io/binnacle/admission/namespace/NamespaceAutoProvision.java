package io.binnacle.admission.namespace;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// The admission plugin NamespaceAutoProvision: the first object of a namespace creates the
/// namespace. A dry run does not. Thread-safe.
///
/// @param client reads and creates namespaces
public record NamespaceAutoProvision(ControllerClient client) implements MutatingAdmission {
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE && !resource.equals(NAMESPACES);
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    String name = request.key().namespace();
    if (request.dryRun()
        || name.isEmpty()
        || client.get(NAMESPACES, new ObjectKey("", name)).isPresent()) {
      return new Mutation.Unchanged();
    }
    ObjectValue namespace =
        ObjectValue.builder()
            .put("apiVersion", "v1")
            .put("kind", "Namespace")
            .put("metadata", ObjectValue.of("name", Value.of(name)))
            .build();
    try {
      client.create(NAMESPACES, "", namespace);
    } catch (ControllerClient.ApiFailure e) {
      // Another request may have created it in the meantime.
      if (!e.status().reason().equals("AlreadyExists")) {
        return new Mutation.Denied(
            AdmissionErrors.forbidden(request, String.valueOf(e.getMessage())));
      }
    }
    return new Mutation.Unchanged();
  }
}
