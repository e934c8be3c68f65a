package io.binnacle.admission.webhook;

import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Records which mutating webhooks must be called again for a request because its object has
/// changed since their call. Confined to the request's thread.
final class Reinvocation {
  private Optional<ObjectValue> lastResult = Optional.empty();

  /// The reinvocable webhooks that were called since the object last changed.
  private final Set<String> calledSinceChange = new HashSet<>();

  private final Set<String> due = new HashSet<>();

  /// Starts the second round of calls. Other plugins may have changed the object since the first.
  void start(Optional<ObjectValue> object) {
    if (!lastResult.equals(object)) {
      objectChanged();
    }
  }

  void objectChanged() {
    due.addAll(calledSinceChange);
    calledSinceChange.clear();
  }

  void wasCalled(Webhook webhook) {
    if (webhook.isReinvocable()) {
      calledSinceChange.add(webhook.id());
    }
  }

  boolean isDue(Webhook webhook) {
    return due.contains(webhook.id());
  }

  void end(Optional<ObjectValue> object) {
    lastResult = object;
  }
}
