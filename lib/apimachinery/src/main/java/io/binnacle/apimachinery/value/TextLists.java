package io.binnacle.apimachinery.value;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.Collection;
import java.util.List;

/// Converts lists of strings to lists in JSON.
public final class TextLists {
  private TextLists() {}

  public static ListValue of(List<String> texts) {
    Value[] values = new Value[texts.size()];
    int next = 0;
    for (String text : texts) {
      values[next++] = Value.of(text);
    }
    return new ListValue(List.of(values));
  }

  public static ListValue sorted(Collection<String> texts) {
    return of(texts.stream().sorted().toList());
  }
}
