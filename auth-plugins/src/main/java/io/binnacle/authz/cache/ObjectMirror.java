package io.binnacle.authz.cache;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Keeps a copy or an index in sync with the objects of a resource. Objects that are not reported
/// again after a restart of the watch have been deleted.
public final class ObjectMirror implements ObjectReader.Observer {
  private final BiConsumer<ObjectKey, ObjectValue> put;
  private final Consumer<ObjectKey> remove;
  private final Set<ObjectKey> mirrored = new HashSet<>();

  /// The mirrored keys that have not been reported since the watch restarted.
  private final Set<ObjectKey> unconfirmed = new HashSet<>();

  public ObjectMirror(BiConsumer<ObjectKey, ObjectValue> put, Consumer<ObjectKey> remove) {
    this.put = put;
    this.remove = remove;
  }

  @Override
  public void changed(ObjectKey key, ObjectValue object) {
    put.accept(key, object);
    mirrored.add(key);
    unconfirmed.remove(key);
  }

  @Override
  public void removed(ObjectKey key) {
    remove.accept(key);
    mirrored.remove(key);
    unconfirmed.remove(key);
  }

  @Override
  public void restarted() {
    unconfirmed.addAll(mirrored);
  }

  @Override
  public void synced() {
    List.copyOf(unconfirmed).forEach(this::removed);
  }
}
