package io.binnacle.apis.core.quota;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// Prints a quota's scope selector as Go does. Pure.
final class GoScopeSelector {
  private GoScopeSelector() {}

  static String of(ValidatedField selector) {
    ListValue expressions =
        new ListValue(
            selector.field("matchExpressions").items().stream()
                .<Value>map(e -> GoStruct.of(e.object(), "scopeName,operator,values?"))
                .toList());
    return JsonWriter.text(ObjectValue.of("MatchExpressions", expressions));
  }
}
