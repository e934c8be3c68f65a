package io.binnacle.spi.controller;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The current objects of one resource in memory, with indexes: client-go's shared informer.
///
/// All controllers of a server share the informer of a resource. It receives the objects and their
/// changes in the background; before a controller's first reconciliation it has all objects, and
/// before each reconciliation it has all changes that the same controller has made. Thread-safe.
///
/// No method waits for the API server. During a reconciliation, unusually large objects count
/// against the server's memory budget. If that stays spent for a second, `get` throws an unchecked
/// exception, which the controller should not catch: its key is then retried.
///
/// ```java
/// private static final Function<ObjectValue, List<String>> NODE =
///     pod -> pod.text("spec", "nodeName").stream().toList();
///
/// Informer pods = context.informer(GroupVersionResource.core("pods"));
/// Informer.Index podsByNode = pods.index(NODE);
/// List<ObjectValue> onNode = podsByNode.get("node-1");
/// ```
public interface Informer {

  /// Whether all objects that existed at the start have been received.
  boolean hasSynced();

  Optional<ObjectValue> get(ObjectKey key);

  /// Returns all objects of a namespace in key order; of all namespaces when `namespace` is empty.
  List<ObjectValue> list(String namespace);

  /// Returns an index, which is kept up to date from now on. The same instance of `values` always
  /// gives the same index: keep it in a constant. The index may be incomplete until [#hasSynced].
  ///
  /// @param values the values under which an object is found; must be pure and fast
  Index index(Function<ObjectValue, ? extends Collection<String>> values);

  /// The objects of an informer by certain values. Thread-safe.
  interface Index {
    /// Returns the objects with a value, in key order.
    List<ObjectValue> get(String value);
  }
}
