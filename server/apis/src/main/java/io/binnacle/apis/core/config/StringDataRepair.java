package io.binnacle.apis.core.config;

import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Merges `stringData` into `data` when a Secret is read. Releases up to 0.3.0 stored that field if
/// mutating admission set it. If it were merged only by the next update, it would overwrite the
/// values of that update, and no update of an immutable Secret would be valid.
record StringDataRepair() implements StorageConversion {
  /// Matches neither `f:stringData` in `managedFields` nor JSON inside an annotation.
  private static final byte[] FIELD = "\"stringData\":".getBytes(StandardCharsets.US_ASCII);

  @Override
  public boolean mayChange(Bytes stored) {
    byte[] json = stored.unsafeArray();
    for (int i = 0; i <= json.length - FIELD.length; i++) {
      if (json[i] == FIELD[0] && Arrays.equals(json, i, i + FIELD.length, FIELD, 0, FIELD.length)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean mayBeOutdated(ObjectValue stored, ObjectValue served) {
    return stored.has("stringData");
  }

  @Override
  public ObjectValue toStorage(ObjectValue served) {
    return served;
  }

  @Override
  public ObjectValue toServed(ObjectValue stored) {
    return SecretStrategy.withMergedStringData(stored);
  }
}
