package io.binnacle.controllers.scheduler.framework;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ApiObject;
import java.util.HashMap;
import java.util.Map;

/// The resourceVersions of objects that were written, to find out whether an informer has received
/// them. Not thread-safe.
public final class WrittenVersions {
  private final Map<ObjectKey, Long> versions = new HashMap<>();

  /// @param written the object as the server returned it
  public void add(ApiObject<?> written) {
    versions.put(written.key(), version(written));
  }

  /// Whether an object is older than what was written.
  public boolean isOutdated(ApiObject<?> received) {
    return version(received) < versions.getOrDefault(received.key(), 0L);
  }

  private static long version(ApiObject<?> object) {
    String version = object.metadata().resourceVersion();
    return version.isEmpty() ? 0 : Long.parseLong(version);
  }
}
