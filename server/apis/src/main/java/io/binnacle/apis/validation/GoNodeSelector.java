package io.binnacle.apis.validation;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Converts node selectors to the Go structs that kube-apiserver prints in error messages. Pure.
public final class GoNodeSelector {
  private GoNodeSelector() {}

  public static ObjectValue of(ObjectValue selector) {
    return ObjectValue.of(
        "NodeSelectorTerms", terms(GoStruct.fieldOrNull(selector, "nodeSelectorTerms")));
  }

  /// Converts the terms of a selector; returns null if there are none.
  public static Value terms(Value terms) {
    return terms instanceof ListValue list
        ? new ListValue(list.stream().map(GoNodeSelector::term).toList())
        : NullValue.NULL;
  }

  private static Value term(Value term) {
    ObjectValue object = term instanceof ObjectValue o ? o : ObjectValue.empty();
    ObjectValue struct = GoStruct.of(object, "matchExpressions?,matchFields?");
    for (String member : List.of("MatchExpressions", "MatchFields")) {
      if (GoStruct.fieldOrNull(struct, member) instanceof ListValue list) {
        struct =
            struct.with(
                member,
                new ListValue(
                    list.stream()
                        .<Value>map(
                            e ->
                                GoStruct.of(
                                    e instanceof ObjectValue o ? o : ObjectValue.empty(),
                                    "key,operator,values?"))
                        .toList()));
      }
    }
    return struct;
  }
}
