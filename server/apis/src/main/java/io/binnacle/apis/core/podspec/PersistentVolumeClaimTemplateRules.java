package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.volume.PersistentVolumeClaimRules;

/// Validates the claim template of an ephemeral volume, as upstream's
/// `ValidatePersistentVolumeClaimTemplate` does.
final class PersistentVolumeClaimTemplateRules {
  private PersistentVolumeClaimTemplateRules() {}

  static void check(ValidatedField template) {
    TemplateMetadataRules.check(template.field("metadata"));
    PersistentVolumeClaimRules.checkSpec(template.field("spec"));
  }
}
