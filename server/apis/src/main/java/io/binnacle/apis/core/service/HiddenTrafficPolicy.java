package io.binnacle.apis.core.service;

import io.binnacle.apis.allocation.Services;
import io.binnacle.apis.kind.HiddenField;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Hides the `internalTrafficPolicy` of an ExternalName Service from readers. As upstream, it is
/// stored and has a field manager.
///
/// @param isDroppedByUpdate if false, the field returns when a patch changes the type
record HiddenTrafficPolicy(boolean isDroppedByUpdate) implements HiddenField {
  @Override
  public List<String> path() {
    return List.of("spec", "internalTrafficPolicy");
  }

  @Override
  public List<List<String>> conditionPaths() {
    return List.of(List.of("spec", "type"));
  }

  @Override
  public boolean isIn(ObjectValue stored) {
    return Services.isExternalName(stored) && HiddenField.super.isIn(stored);
  }

  @Override
  public boolean isVisibleToUpdate(ObjectValue served) {
    return !isDroppedByUpdate && Services.isExternalName(served);
  }
}
