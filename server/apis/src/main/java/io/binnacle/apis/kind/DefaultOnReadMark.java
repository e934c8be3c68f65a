package io.binnacle.apis.kind;

import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Marks a stored object that was written without a field that has a default. Upstream stores it
/// like that and sets the default on reading, so a write that empties or fills the field is a
/// change although clients see none. The default is stored too, because earlier releases expect it.
///
/// @param marksNewObjects false if most new objects lack the field: see
///   [io.binnacle.kernel.strategy.Strategy#lacksDefaultWhenCreated]
public record DefaultOnReadMark(String parent, String field, boolean marksNewObjects)
    implements StorageConversion {
  private static final String NAME = "defaultedOnRead";
  private static final byte[] ENDING = (NAME + "\":true}").getBytes(StandardCharsets.US_ASCII);

  @Override
  public ObjectValue storedForm(ObjectValue validated, ObjectValue readBack) {
    boolean isDefaulted = !hasField(validated) && hasField(readBack);
    boolean isUpdate = validated.at("metadata", "resourceVersion").isPresent();
    return isDefaulted && (isUpdate || marksNewObjects)
        ? readBack.with(NAME, Value.of(true))
        : readBack;
  }

  private boolean hasField(ObjectValue object) {
    return object
        .at(parent, field)
        .filter(value -> value != NullValue.NULL && !value.equals(ListValue.empty()))
        .isPresent();
  }

  @Override
  public boolean mayChange(Bytes stored) {
    byte[] json = stored.unsafeArray();
    int start = Math.max(0, json.length - ENDING.length);
    return Arrays.equals(json, start, json.length, ENDING, 0, ENDING.length);
  }

  @Override
  public boolean mayBeOutdated(ObjectValue stored, ObjectValue served) {
    return stored.has(NAME);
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
