package io.binnacle.cel.library;

import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import java.util.ArrayList;
import java.util.List;

/// The functions for optional values, except for `or` and `orValue`. Those are steps of their own,
/// since they do not always evaluate their arguments.
final class OptionalLibrary {
  private OptionalLibrary() {}

  static void addTo(Functions functions) {
    functions.unary("optional_of", CelOptional::of);
    functions.unary(
        "optional_ofNonZeroValue",
        value -> value.isZero() ? CelOptional.NONE : CelOptional.of(value));
    functions.variadic("optional_none", _ -> CelOptional.NONE);
    functions.unary("optional_value", CelOptional::value);
    functions.unary("optional_hasValue", (CelOptional value) -> CelBool.of(value.hasValue()));
    functions.unary("optional_unwrap", OptionalLibrary::unwrap);
    functions.unary("optional_unwrapOpt", OptionalLibrary::unwrap);
    functions.unary("list_first", (CelList list) -> at(list, 0));
    functions.unary("list_last", (CelList list) -> at(list, list.size() - 1));
  }

  private static CelValue at(CelList list, int index) {
    return list.size() == 0 ? CelOptional.NONE : CelOptional.of(list.get(index));
  }

  private static CelValue unwrap(CelList list) {
    List<CelValue> values = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      if (!(list.get(i) instanceof CelOptional optional)) {
        return new CelError("value " + list.get(i) + " is not optional");
      }
      if (optional.hasValue()) {
        values.add(optional.value());
      }
    }
    return CelList.of(values);
  }
}
