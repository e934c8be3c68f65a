package io.binnacle.controllers.common;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// The JSON text of a value with the members of objects in alphabetical order, as Go writes maps:
/// equal values have equal texts.
public final class SortedJson {

  private SortedJson() {}

  public static String of(Value value) {
    return sorted(value).toJson();
  }

  /// Returns a value with the members of its objects in that order.
  public static Value sorted(Value value) {
    return switch (value) {
      case ObjectValue object -> {
        ObjectValue.Builder members = ObjectValue.builder(object.size());
        object.names().stream()
            .sorted()
            .forEach(name -> members.append(name, sorted(object.get(name).orElseThrow())));
        yield members.build();
      }
      case ListValue list -> new ListValue(list.items().stream().map(SortedJson::sorted).toList());
      default -> value;
    };
  }
}
