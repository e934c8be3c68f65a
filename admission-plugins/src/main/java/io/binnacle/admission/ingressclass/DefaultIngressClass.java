package io.binnacle.admission.ingressclass;

import io.binnacle.admission.DefaultClass;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;

/// The admission plugin DefaultIngressClass: sets the class of new Ingresses without one to the
/// default class. Thread-safe.
public final class DefaultIngressClass implements MutatingAdmission {
  private static final String GROUP = "networking.k8s.io";
  private static final GroupVersionResource INGRESSES =
      new GroupVersionResource(GROUP, "v1", "ingresses");
  private static final GroupVersionResource CLASSES =
      new GroupVersionResource(GROUP, "v1", "ingressclasses");

  /// The annotation that `spec.ingressClassName` replaced.
  private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";

  private static final String DEFAULT_ANNOTATION = "ingressclass.kubernetes.io/is-default-class";

  private final ObjectReader objects;

  public DefaultIngressClass(ObjectReader objects) {
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE && subresource.isEmpty() && resource.equals(INGRESSES);
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    ObjectValue ingress = request.object().orElse(ObjectValue.empty());
    if (ingress.text("spec", "ingressClassName").isPresent()
        || ingress.at("metadata", "annotations", CLASS_ANNOTATION).isPresent()) {
      return new Mutation.Unchanged();
    }
    return DefaultClass.setDefault(
        ingress,
        objects.list(CLASSES, ""),
        DefaultIngressClass::isDefault,
        "spec",
        "ingressClassName");
  }

  private static boolean isDefault(ObjectValue ingressClass) {
    return ingressClass.hasTextAt("true", "metadata", "annotations", DEFAULT_ANNOTATION);
  }
}
