package io.binnacle.apis.core.podspec;

import io.binnacle.apis.core.volume.PersistentVolumeClaimRules;
import io.binnacle.apis.validation.ValidatedField;

/// Validates the claim template of an ephemeral volume, as upstream's
/// `ValidatePersistentVolumeClaimTemplate` does.
final class PersistentVolumeClaimTemplateRules {
  private PersistentVolumeClaimTemplateRules() {}

  static void check(ValidatedField template) {
    TemplateMetadataRules.check(template.field("metadata"));
    PersistentVolumeClaimRules.checkSpec(template.field("spec"));
  }
}
