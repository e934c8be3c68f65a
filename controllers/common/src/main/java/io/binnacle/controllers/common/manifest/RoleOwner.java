package io.binnacle.controllers.common.manifest;

import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.value.ObjectValue;

/// A controller whose [#bootstrapObjects] are its own roles and bindings, so that a cluster that
/// never enables the controller does not have them.
public interface RoleOwner extends BootstrapObjects {

  /// Replaces the rules of a role, since a new release may need other permissions.
  @Override
  default ObjectValue reconcile(ObjectValue wanted, ObjectValue existing) {
    return wanted.at("rules").map(rules -> existing.with("rules", rules)).orElse(existing);
  }
}
