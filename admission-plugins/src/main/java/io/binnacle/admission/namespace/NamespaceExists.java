package io.binnacle.admission.namespace;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;

/// The admission plugin NamespaceExists: denies changes and deletions in missing namespaces too,
/// where NamespaceLifecycle denies creations alone. Thread-safe.
///
/// @param objects reads namespaces
public record NamespaceExists(ObjectReader objects) implements ValidatingAdmission {
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation != Operation.CONNECT && !resource.equals(NAMESPACES);
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    String namespace = request.key().namespace();
    return namespace.isEmpty() || objects.get(NAMESPACES, new ObjectKey("", namespace)).isPresent()
        ? Verdict.allowed()
        : new Verdict.Denied(AdmissionErrors.namespaceNotFound(namespace));
  }
}
