package io.binnacle.apimachinery.schema;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// The result of decoding or normalizing an object by a schema.
///
/// @param object the normalized object, without fields that the schema does not have
/// @param unknownFields the paths of the fields that were dropped because the schema does not have
///   them
public record NormalizedObject(ObjectValue object, List<String> unknownFields) {
  public NormalizedObject {
    unknownFields = List.copyOf(unknownFields);
  }
}
