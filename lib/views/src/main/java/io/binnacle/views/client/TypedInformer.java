package io.binnacle.views.client;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import java.util.List;
import java.util.Optional;

/// An [Informer] that returns views. Thread-safe.
///
/// ```java
/// private static final Indexer<Pod> NODE =
///     new Indexer<>(Pod.TYPE, pod -> List.of(pod.spec().nodeName()));
///
/// TypedInformer<Pod> pods = TypedInformer.of(context, Pod.TYPE);
/// List<Pod> onNode = pods.index(NODE).get("node-1");
/// ```
///
/// @param type the resource
/// @param untyped the SPI's informer of that resource
/// @param <T> the view
public record TypedInformer<T extends ResourceObject<T>>(ResourceType<T> type, Informer untyped) {
  /// The objects of an informer by certain values. Thread-safe.
  ///
  /// @param <T> the view
  public interface Index<T> {
    /// Returns the objects with a value, in key order.
    List<T> get(String value);
  }

  /// Returns the server's informer of a resource.
  public static <T extends ResourceObject<T>> TypedInformer<T> of(
      PluginContext context, ResourceType<T> type) {
    return new TypedInformer<>(type, context.informer(type.resource()));
  }

  public Optional<T> get(ObjectKey key) {
    return untyped.get(key).map(type::view);
  }

  /// @param namespace empty for a cluster-scoped object
  public Optional<T> get(String namespace, String name) {
    return get(new ObjectKey(namespace, name));
  }

  /// Returns the objects of a namespace in key order; of all namespaces when `namespace` is empty.
  public List<T> list(String namespace) {
    return type.views(untyped.list(namespace));
  }

  /// Returns all objects in key order.
  public List<T> list() {
    return list("");
  }

  /// Returns an index, which is kept up to date from now on.
  public Index<T> index(Indexer<T> indexer) {
    Informer.Index index = untyped.index(indexer);
    return value -> type.views(index.get(value));
  }
}
