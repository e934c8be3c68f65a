package io.binnacle.apis.core.node;

import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Marks a stored Node that was written with an empty `allocatable`. Upstream stores it like that
/// and sets the default on reading, so a write that empties or fills the field is a change although
/// clients see none. The default is stored here, because earlier releases do not set it on reading.
record EmptyAllocatableMark() implements StorageConversion {
  private static final String NAME = "emptyAllocatable";
  private static final byte[] ENDING = (NAME + "\":true}").getBytes(StandardCharsets.US_ASCII);

  @Override
  public ObjectValue storedForm(ObjectValue validated, ObjectValue readBack) {
    return hasAllocatable(readBack) && !hasAllocatable(validated)
        ? readBack.with(NAME, Value.of(true))
        : readBack;
  }

  private static boolean hasAllocatable(ObjectValue node) {
    return node.at("status", "allocatable").isPresent();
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
