package io.binnacle.kernel.warning;

import io.binnacle.kernel.validation.ValidatedField;
import java.util.List;

/// Creates the warnings about Pods. Pure.
public final class PodKindWarnings implements KindWarnings {
  @Override
  public void onCreate(ValidatedField pod, List<String> warnings) {
    WorkloadWarnings.checkName(pod, "the Pod's hostname", warnings);
    PodWarnings.checkPod(pod, warnings);
  }

  @Override
  public void onStatusUpdate(ValidatedField pod, List<String> warnings) {
    for (String list : List.of("podIPs", "hostIPs")) {
      for (ValidatedField address : pod.field("status", list).items()) {
        AddressWarnings.checkAddress(address.field("ip"), warnings);
      }
    }
  }
}
