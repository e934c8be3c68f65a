package io.binnacle.apis.core.volume;

import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ObjectValue;

/// Converts the specification of a claim to the Go struct that kube-apiserver prints when an
/// immutable field changed. Pure.
final class GoPersistentVolumeClaimSpec {
  private GoPersistentVolumeClaimSpec() {}

  static ObjectValue of(ObjectValue spec) {
    return ObjectValue.builder()
        .put("AccessModes", GoStruct.fieldOrNull(spec, "accessModes"))
        .put("Selector", GoStruct.fieldOrNull(spec, "selector"))
        .put(
            "Resources",
            GoStruct.of(spec.object("resources").orElse(ObjectValue.empty()), "limits?,requests?"))
        .put("VolumeName", spec.text("volumeName").orElse(""))
        .put("StorageClassName", GoStruct.fieldOrNull(spec, "storageClassName"))
        .put("VolumeMode", GoStruct.fieldOrNull(spec, "volumeMode"))
        .put(
            "DataSource", GoStruct.structOrNull(spec, "dataSource", "apiGroup=APIGroup?,kind,name"))
        .put(
            "DataSourceRef",
            GoStruct.structOrNull(spec, "dataSourceRef", "apiGroup=APIGroup?,kind,name,namespace?"))
        .put("VolumeAttributesClassName", GoStruct.fieldOrNull(spec, "volumeAttributesClassName"))
        .build();
  }
}
