package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Records Events about what claims and volumes wait for. An Event is not repeated when the object
/// is reconciled again for the same reason. Thread-safe.
final class WaitReports {
  private final Map<ObjectKey, Report> last = new ConcurrentHashMap<>();

  private record Report(String uid, String reason, String message) {}

  /// Records an Event about an object, unless it is the same as the last one about it.
  void report(
      ControllerClient client, ObjectValue object, EventType type, String reason, String message) {
    Report report = new Report(ObjectMeta.uid(object), reason, message);
    if (!report.equals(last.put(ObjectMeta.key(object), report))) {
      client.recordEvent(withKind(object), type, reason, message);
    }
  }

  /// Forgets an object that no longer waits.
  void forget(ObjectKey key) {
    last.remove(key);
  }

  /// Returns a claim or a volume with its kind.
  static ObjectValue withKind(ObjectValue object) {
    String kind =
        ObjectMeta.namespace(object).isEmpty() ? "PersistentVolume" : "PersistentVolumeClaim";
    return ObjectMeta.withType(object, new GroupVersionKind("", "v1", kind));
  }
}
