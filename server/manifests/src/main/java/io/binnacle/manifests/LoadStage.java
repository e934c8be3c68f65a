package io.binnacle.manifests;

import io.binnacle.kernel.operation.Metadata;

/// The order in which objects are loaded. Only an owner may be loaded before its stage.
public enum LoadStage {
  EXPORTED_CRDS,
  CRDS,
  EXPORTED_NAMESPACES,
  NAMESPACES,

  /// Exported Services need their ranges.
  SERVICE_CIDRS,

  /// These come before manifests that change them, or that could take their IP addresses.
  EXPORTED,

  /// The namespace controller would remove these while their objects are still missing.
  TERMINATING_NAMESPACES,

  OTHERS,

  /// Admission needs their ServiceAccounts, PriorityClasses and the like.
  PODS,

  /// These could reject or intercept the other objects.
  INTERCEPTORS;

  public static LoadStage of(ManifestObject object) {
    if (object.isCrd()) {
      return object.isExported() ? EXPORTED_CRDS : CRDS;
    }
    if (object.is("Namespace")) {
      if (!object.isExported()) {
        return NAMESPACES;
      }
      return Metadata.isBeingDeleted(object.value()) ? TERMINATING_NAMESPACES : EXPORTED_NAMESPACES;
    }
    if (object.is("ServiceCIDR.networking.k8s.io")) {
      return SERVICE_CIDRS;
    }
    if (object.type().group().equals("admissionregistration.k8s.io")
        || object.type().group().equals("apiregistration.k8s.io")) {
      return INTERCEPTORS;
    }
    if (object.isExported()) {
      return EXPORTED;
    }
    return object.is("Pod") ? PODS : OTHERS;
  }
}
