package io.binnacle.authz.rbac;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Keeps a [Target] in sync with the objects of a resource. Objects that are not reported again
/// after a restart of the watch have been deleted.
final class ObjectMirror implements ObjectReader.Observer {
  private final Target target;
  private final Set<ObjectKey> mirrored = new HashSet<>();

  /// The keys that were reported since the watch began or restarted, until the list is complete.
  private final Set<ObjectKey> reported = new HashSet<>();

  private boolean initialList = true;

  /// A copy or an index of the objects.
  interface Target {
    void put(ObjectKey key, ObjectValue object);

    void remove(ObjectKey key);
  }

  ObjectMirror(Target target) {
    this.target = target;
  }

  @Override
  public void changed(ObjectKey key, ObjectValue object) {
    target.put(key, object);
    mirrored.add(key);
    if (initialList) {
      reported.add(key);
    }
  }

  @Override
  public void removed(ObjectKey key) {
    target.remove(key);
    mirrored.remove(key);
  }

  @Override
  public void restarted() {
    initialList = true;
    reported.clear();
  }

  @Override
  public void synced() {
    for (ObjectKey key : List.copyOf(mirrored)) {
      if (!reported.contains(key)) {
        removed(key);
      }
    }
    initialList = false;
    reported.clear();
  }
}
