package io.binnacle.cel.step;

import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelValue;
import java.util.List;

/// The type that an overload declares for an argument.
///
/// @param name the runtime name of the type; empty if any value fits
/// @param parts the types of the elements of a list, or of the keys and values of a map
public record ParameterType(String name, List<ParameterType> parts) {
  public static final ParameterType ANY = new ParameterType("", List.of());

  /// Returns whether a value has the type. Like upstream, looks only at the first element of a list
  /// or a map.
  boolean accepts(CelValue value) {
    if (name.isEmpty()) {
      return true;
    }
    if (!name.equals(value.typeName())) {
      return false;
    }
    return switch (value) {
      case CelList list -> list.size() == 0 || parts.getFirst().accepts(list.get(0));
      case CelMap map -> {
        List<CelValue> keys = map.keys();
        yield keys.isEmpty()
            || (parts.getFirst().accepts(keys.getFirst())
                && parts.getLast().accepts(map.get(keys.getFirst())));
      }
      default -> true;
    };
  }
}
