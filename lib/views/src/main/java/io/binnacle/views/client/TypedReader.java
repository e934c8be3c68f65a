package io.binnacle.views.client;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import java.util.List;
import java.util.Optional;

/// An [ObjectReader] that returns views, with the same errors. Thread-safe.
///
/// ```java
/// Optional<Node> node = new TypedReader(context.objects()).get(Node.TYPE, "", "node-1");
/// ```
public class TypedReader {
  private final ObjectReader reader;

  public TypedReader(ObjectReader reader) {
    this.reader = reader;
  }

  /// Reads an object from the cache.
  public final <T extends ResourceObject<T>> Optional<T> get(ResourceType<T> type, ObjectKey key)
      throws SpiException {
    return reader.get(type.resource(), key).map(type::view);
  }

  /// @param namespace empty for a cluster-scoped object
  public final <T extends ResourceObject<T>> Optional<T> get(
      ResourceType<T> type, String namespace, String name) throws SpiException {
    return get(type, new ObjectKey(namespace, name));
  }

  /// Reads the objects of a namespace from the cache, in key order.
  ///
  /// @param namespace empty for all namespaces
  public final <T extends ResourceObject<T>> List<T> list(ResourceType<T> type, String namespace)
      throws SpiException {
    return type.views(reader.list(type.resource(), namespace));
  }
}
