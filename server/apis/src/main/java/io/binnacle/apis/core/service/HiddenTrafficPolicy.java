package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.apis.allocation.Services;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.function.Supplier;

/// Hides the `internalTrafficPolicy` of an ExternalName Service from readers. As upstream, it is
/// stored, has a field manager, and returns when a patch changes the type.
record HiddenTrafficPolicy() implements StorageConversion {
  @Override
  public boolean mayChange(Bytes stored) {
    return stored.utf8().contains("ExternalName");
  }

  @Override
  public boolean isLossy(ObjectValue served) {
    return Services.isExternalName(served);
  }

  @Override
  public ObjectValue toStorage(ObjectValue served) {
    return served;
  }

  @Override
  public ObjectValue toServed(ObjectValue stored) {
    return Services.isExternalName(stored)
        ? stored.withoutAt("spec", "internalTrafficPolicy")
        : stored;
  }

  @Override
  public ObjectValue forUpdate(ObjectValue served, Supplier<Optional<ObjectValue>> stored) {
    return Services.isExternalName(served)
        ? ObjectValues.copyMember(served, stored.get().orElse(served), "spec")
        : served;
  }
}
