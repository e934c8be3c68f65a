package io.binnacle.apis.kind;

import io.binnacle.apimachinery.rawextension.EmbeddedJson;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Hides the stored field with the texts of an object's [EmbeddedJson].
record HiddenJsonTexts(List<String> embeddedJsonPaths) implements StorageConversion {
  @Override
  public boolean mayChange(Bytes stored) {
    return stored.utf8().contains(EmbeddedJson.STORED_FIELD);
  }

  @Override
  public ObjectValue toStorage(ObjectValue served) {
    return served;
  }

  @Override
  public ObjectValue toServed(ObjectValue stored) {
    return stored.without(EmbeddedJson.STORED_FIELD);
  }
}
