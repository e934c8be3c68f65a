package io.binnacle.views.client;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import java.util.Collection;
import java.util.function.Function;

/// Defines an index of a [TypedInformer]. The same instance always gives the same index, so keep it
/// in a constant.
///
/// @param type the resource
/// @param values returns the values under which an object is found; must be pure and fast
/// @param <T> the view
public record Indexer<T extends ResourceObject<T>>(
    ResourceType<T> type, Function<T, Collection<String>> values)
    implements Function<ObjectValue, Collection<String>> {
  @Override
  public Collection<String> apply(ObjectValue object) {
    return values.apply(type.view(object));
  }
}
