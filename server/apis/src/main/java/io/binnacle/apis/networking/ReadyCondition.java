package io.binnacle.apis.networking;

import io.binnacle.apis.allocation.ServiceCidrs;
import io.binnacle.spi.value.ObjectValue;

/// The condition `Ready` of a ServiceCIDR, worded as kube-controller-manager words it.
enum ReadyCondition {
  READY("True", "", "Kubernetes Service CIDR is ready"),
  IN_USE(
      "False",
      "Terminating",
      "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new"
          + " ServiceCIDR");

  private final String status;
  private final String reason;
  private final String message;

  ReadyCondition(String status, String reason, String message) {
    this.status = status;
    this.reason = reason;
    this.message = message;
  }

  /// The condition without its transition time.
  ObjectValue condition() {
    return ObjectValue.builder()
        .put("type", "Ready")
        .put("status", status)
        .put("reason", reason)
        .put("message", message)
        .build();
  }

  boolean isSetOn(ObjectValue serviceCidr) {
    return ServiceCidrs.readyCondition(serviceCidr)
        .filter(condition -> condition.without("lastTransitionTime").equals(condition()))
        .isPresent();
  }
}
