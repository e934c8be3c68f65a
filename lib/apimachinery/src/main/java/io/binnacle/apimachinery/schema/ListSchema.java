package io.binnacle.apimachinery.schema;

import java.util.List;

/// The type of a list.
///
/// @param element the type of the items
/// @param type how server-side apply merges it (`x-kubernetes-list-type`)
/// @param mapKeys the key fields of a list of type MAP (`x-kubernetes-list-map-keys`)
public record ListSchema(Schema element, ListType type, List<String> mapKeys) implements Schema {
  public ListSchema {
    mapKeys = List.copyOf(mapKeys);
  }

  /// How server-side apply merges a list. UNSPECIFIED lists are merged like ATOMIC ones, but
  /// OpenAPI states no list type for them.
  public enum ListType {
    UNSPECIFIED,
    ATOMIC,
    SET,
    MAP
  }
}
