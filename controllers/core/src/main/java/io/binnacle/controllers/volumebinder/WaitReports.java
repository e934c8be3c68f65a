package io.binnacle.controllers.volumebinder;

import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.client.TypedClient;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Records Events about what claims and volumes wait for. An Event is not repeated when the object
/// is reconciled again for the same reason. Thread-safe.
final class WaitReports {
  private final Map<ObjectKey, Report> last = new ConcurrentHashMap<>();

  private record Report(String uid, String reason, String message) {}

  /// Records an Event about an object, unless it is the same as the last one about it.
  void report(
      TypedClient client, ResourceObject<?> object, EventType type, String reason, String message) {
    Report report = new Report(object.uid(), reason, message);
    if (!report.equals(last.put(object.key(), report))) {
      client.recordEvent(object, type, reason, message);
    }
  }

  /// Forgets the last Event about an object, so that the next one is recorded in any case.
  void forget(ObjectKey key) {
    last.remove(key);
  }
}
