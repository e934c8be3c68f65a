package io.binnacle.apis.rbac;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.MetadataRules.Check;
import io.binnacle.spi.model.KubernetesFeatures;

/// How the metadata of a changed role or binding is validated.
final class RbacUpdateValidation {
  private RbacUpdateValidation() {}

  static Check[] metadataChecks(KubernetesFeatures features) {
    return VersionChange.SINGLE_UPDATE_VALIDATION.isIn(features)
        ? new Check[] {Check.AS_NEW, Check.AS_CHANGED}
        : new Check[] {Check.AS_NEW, Check.AS_NEW, Check.AS_CHANGED};
  }
}
