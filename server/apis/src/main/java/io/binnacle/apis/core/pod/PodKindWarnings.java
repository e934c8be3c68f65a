package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.podspec.PodWarnings;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.warning.AddressWarnings;
import io.binnacle.apis.warning.KindWarnings;
import java.util.List;

/// Creates the warnings about Pods. Pure.
final class PodKindWarnings implements KindWarnings {
  @Override
  public void onCreate(ValidatedField pod, WarningList warnings) {
    WorkloadWarnings.checkName(pod, "the Pod's hostname", warnings);
    PodWarnings.checkPod(pod, warnings);
  }

  @Override
  public void onStatusUpdate(ValidatedField pod, WarningList warnings) {
    for (String list : List.of("podIPs", "hostIPs")) {
      for (ValidatedField address : pod.field("status", list).items()) {
        AddressWarnings.checkAddress(address.field("ip"), warnings);
      }
    }
  }
}
