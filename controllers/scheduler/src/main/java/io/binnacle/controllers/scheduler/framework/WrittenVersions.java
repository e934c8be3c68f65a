package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.Map;

/// The resourceVersions of objects that were written, to find out whether an informer has received
/// them. Not thread-safe.
public final class WrittenVersions {
  private final Map<ObjectKey, Long> versions = new HashMap<>();

  /// @param written the object as the server returned it
  public void add(ObjectValue written) {
    versions.put(ObjectMeta.key(written), version(written));
  }

  /// Whether an object is older than what was written.
  public boolean isOutdated(ObjectValue received) {
    return version(received) < versions.getOrDefault(ObjectMeta.key(received), 0L);
  }

  private static long version(ObjectValue object) {
    return object.text("metadata", "resourceVersion").map(Long::parseLong).orElse(0L);
  }
}
