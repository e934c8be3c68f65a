package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;

/// Makes pods from the `spec.template` of a workload.
public final class PodTemplate {
  private PodTemplate() {}

  /// Returns a pod without a name, which the API server generates.
  ///
  /// @param template a `PodTemplateSpec`
  /// @param ownerName the name of the workload, with which the pod's name begins
  public static ObjectValue podOf(ObjectValue template, String ownerName, OwnerReference owner) {
    ObjectValue.Builder metadata = ObjectValue.builder().put("generateName", ownerName + "-");
    for (String field : new String[] {"labels", "annotations", "finalizers"}) {
      template.at("metadata", field).ifPresent(value -> metadata.put(field, value));
    }
    metadata.put("ownerReferences", ListValue.of(owner.toValue()));
    return ObjectValue.builder()
        .put("apiVersion", "v1")
        .put("kind", "Pod")
        .put("metadata", metadata.build())
        .put("spec", template.object("spec").orElse(ObjectValue.empty()))
        .build();
  }
}
