package io.binnacle.dashboard.objects;

import io.binnacle.dashboard.health.Health;
import io.binnacle.spi.model.ObjectKey;
import java.util.Optional;

/// What a link to an object needs.
///
/// @param resource such as `deployments.apps`
public record ObjectLink(
    String resource, String kind, String namespace, String name, Optional<Health> health) {
  static ObjectLink of(String resource, String kind, ObjectKey key) {
    return new ObjectLink(resource, kind, key.namespace(), key.name(), Optional.empty());
  }

  ObjectLink with(Health known) {
    return new ObjectLink(resource, kind, namespace, name, Optional.of(known));
  }
}
