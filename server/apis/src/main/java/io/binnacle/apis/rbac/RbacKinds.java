package io.binnacle.apis.rbac;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.MetadataRules.Check;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;

/// What the definitions of roles and bindings have in common.
final class RbacKinds {
  private RbacKinds() {}

  static KindBuilder withCommonParts(KindBuilder kind, KubernetesFeatures features) {
    return kind.traits(KindTraits.plain().withCreateOnUpdate())
        .nameRule(ObjectNameRule.PATH_SEGMENT)
        .metadataChecks("", metadataChecks(features));
  }

  private static Check[] metadataChecks(KubernetesFeatures features) {
    return VersionChange.SINGLE_UPDATE_VALIDATION.isIn(features)
        ? new Check[] {Check.AS_NEW, Check.AS_CHANGED}
        : new Check[] {Check.AS_NEW, Check.AS_NEW, Check.AS_CHANGED};
  }
}
