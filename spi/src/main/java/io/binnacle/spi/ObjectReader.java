package io.binnacle.spi;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads API objects from the server's cache.
///
/// Thread-safe. Results come from memory; they include a write as soon as the cache has received
/// it. [#get] and [#list] throw a [SpiException] of kind [ErrorKind#UNAVAILABLE] until the storage
/// is available; every method throws one of kind [ErrorKind#CALLER] for a resource that is not
/// served, or that the reader's user may not read.
///
/// ```java
/// List<ObjectValue> pods = objects.list(GroupVersionResource.core("pods"), "default");
/// ```
public interface ObjectReader {

  Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) throws SpiException;

  /// Returns all objects of a namespace in key order; of all namespaces when `namespace` is empty.
  List<ObjectValue> list(GroupVersionResource resource, String namespace) throws SpiException;

  /// Reports every existing object to `observer`, then every change, until closed.
  ///
  /// May be called before the storage is available: the observer is then called as soon as it is.
  Following follow(GroupVersionResource resource, Observer observer) throws SpiException;

  /// Like [#follow], but the server responds to a write only after `observer` has received the
  /// change. For objects on which the next request may depend, such as permissions. A slow observer
  /// delays these writes.
  Following followBeforeResponse(GroupVersionResource resource, Observer observer)
      throws SpiException;

  /// Receives the objects and their changes. Called by one thread at a time, in the order of the
  /// changes; must return quickly.
  interface Observer {
    /// Called for an object that is new, was changed or existed at the start.
    void changed(ObjectKey key, ObjectValue object);

    void removed(ObjectKey key);

    /// Called when every object that existed at the start has been reported. Called again after the
    /// server had to read all objects again; objects that were not reported since [#restarted] no
    /// longer exist.
    default void synced() {}

    /// Called when the reports so far may be incomplete: all existing objects are reported again
    /// afterwards.
    default void restarted() {}

    /// Returns the fields whose changes this observer needs, as paths with dots; empty for all
    /// fields. The server may leave out an update that changes none of them, such as a heartbeat.
    /// The other fields of the last reported object, and its resourceVersion, can then be out of
    /// date. New and deleted objects are always reported, and [ObjectReader#followBeforeResponse]
    /// reports every update.
    ///
    /// Each dot leads into an object. A path into a list, or to a key that contains a dot, matches
    /// no change: name the whole list or map, such as `spec.containers` or `metadata.labels`.
    ///
    /// Must always return the same fields, and must not throw.
    ///
    /// ```java
    /// return Set.of("metadata.labels", "spec");
    /// ```
    default Set<String> observedFields() {
      return Set.of();
    }

    /// Whether [#changed] reads anything but the [#observedFields] and the resourceVersion. If not,
    /// the server may omit the rest of an object, which is much faster with many objects. Has no
    /// effect without observed fields. Must always return the same, and must not throw.
    default boolean readsOtherFields() {
      return true;
    }
  }

  /// The subscription that [#follow] returns; closing it ends the reports.
  interface Following extends AutoCloseable {
    /// Whether [Observer#synced] was called, and no [Error] has ended the reports since.
    boolean synced();

    @Override
    void close();
  }
}
