package io.binnacle.apis.apps;

import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Hides the stored field with the text of a ControllerRevision's `data`. Only a revision whose
/// client did not write compact JSON with sorted keys has it.
record RawDataField() implements StorageConversion {
  static final String NAME = "rawData";

  @Override
  public boolean mayChange(Bytes stored) {
    return stored.utf8().contains(NAME);
  }

  @Override
  public boolean isLossy() {
    return true;
  }

  @Override
  public List<String> hiddenFields() {
    return List.of(NAME);
  }

  @Override
  public ObjectValue toStorage(ObjectValue served) {
    return served;
  }

  @Override
  public ObjectValue toServed(ObjectValue stored) {
    return stored.without(NAME);
  }
}
