package io.binnacle.cel.library;

import io.binnacle.cel.library.Implementation.Unary;
import io.binnacle.cel.library.Implementation.Variadic;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The functions for optional values, except for `or` and `orValue`. Those are steps of their own,
/// since they do not always evaluate their arguments.
final class OptionalLibrary {
  private OptionalLibrary() {}

  static void addTo(Map<String, Implementation> functions) {
    functions.put("optional_of", new Unary(CelOptional::of));
    functions.put(
        "optional_ofNonZeroValue",
        new Unary(value -> value.isZero() ? CelOptional.NONE : CelOptional.of(value)));
    functions.put("optional_none", new Variadic(_ -> CelOptional.NONE));
    functions.put("optional_value", new Unary(value -> ((CelOptional) value).value()));
    functions.put(
        "optional_hasValue", new Unary(value -> CelBool.of(((CelOptional) value).hasValue())));
    functions.put("optional_unwrap", new Unary(list -> unwrap((CelList) list)));
    functions.put("optional_unwrapOpt", new Unary(list -> unwrap((CelList) list)));
    functions.put("list_first", new Unary(list -> at((CelList) list, 0)));
    functions.put("list_last", new Unary(list -> at((CelList) list, ((CelList) list).size() - 1)));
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
