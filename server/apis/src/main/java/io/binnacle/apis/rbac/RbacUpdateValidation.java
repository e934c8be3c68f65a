package io.binnacle.apis.rbac;

import io.binnacle.apis.kind.MetadataRules.Check;
import io.binnacle.spi.model.KubernetesFeatures;

/// Kubernetes 1.34 validates a changed role or binding twice, and so reports each error twice.
final class RbacUpdateValidation {
  private RbacUpdateValidation() {}

  static boolean areValidatedTwice(KubernetesFeatures features) {
    return !features.version().isAtLeast(1, 35);
  }

  static Check[] metadataChecks(KubernetesFeatures features) {
    return areValidatedTwice(features)
        ? new Check[] {Check.AS_NEW, Check.AS_NEW, Check.AS_CHANGED}
        : new Check[] {Check.AS_NEW, Check.AS_CHANGED};
  }
}
