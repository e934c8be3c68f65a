package io.binnacle.admission.storageclass;

import io.binnacle.admission.DefaultClass;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// The admission plugin DefaultStorageClass: sets the storage class of new claims without one to
/// the default class. Thread-safe.
public final class DefaultStorageClass implements MutatingAdmission {
  private static final GroupVersionResource CLAIMS =
      GroupVersionResource.core("persistentvolumeclaims");
  private static final GroupVersionResource CLASSES =
      new GroupVersionResource("storage.k8s.io", "v1", "storageclasses");

  /// The annotation that `spec.storageClassName` replaced.
  private static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

  private static final List<String> DEFAULT_ANNOTATIONS =
      List.of(
          "storageclass.kubernetes.io/is-default-class",
          "storageclass.beta.kubernetes.io/is-default-class");

  private final ObjectReader objects;

  public DefaultStorageClass(ObjectReader objects) {
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE && subresource.isEmpty() && resource.equals(CLAIMS);
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    ObjectValue claim = request.object().orElse(ObjectValue.empty());
    // An empty class name explicitly requests no storage class.
    if (claim.at("metadata", "annotations", CLASS_ANNOTATION).isPresent()
        || claim.text("spec", "storageClassName").isPresent()) {
      return new Mutation.Unchanged();
    }
    return DefaultClass.setDefault(
        claim,
        objects.list(CLASSES, ""),
        DefaultStorageClass::isDefault,
        "spec",
        "storageClassName");
  }

  private static boolean isDefault(ObjectValue storageClass) {
    return DEFAULT_ANNOTATIONS.stream()
        .anyMatch(name -> storageClass.hasTextAt("true", "metadata", "annotations", name));
  }
}
