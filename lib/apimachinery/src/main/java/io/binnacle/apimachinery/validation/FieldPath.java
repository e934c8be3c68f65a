package io.binnacle.apimachinery.validation;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The path of a field in error messages, such as `spec.ports[0].name`. Validation visits many
/// fields and reports few, so the text is created on first use. Used by one thread.
final class FieldPath {
  static final FieldPath ROOT = of("");

  private final @Nullable FieldPath parent;

  /// What follows the parent's text: a name with its dot, or a key or index in brackets.
  private final Object step;

  private @Nullable String text;

  private FieldPath(@Nullable FieldPath parent, Object step, @Nullable String text) {
    this.parent = parent;
    this.step = step;
    this.text = text;
  }

  static FieldPath of(String text) {
    return new FieldPath(null, text, text);
  }

  FieldPath field(String name) {
    return new FieldPath(this, name, null);
  }

  FieldPath entry(String key) {
    return new FieldPath(this, new Key(key), null);
  }

  FieldPath item(int index) {
    return new FieldPath(this, index, null);
  }

  /// Returns the value at this path in an object, or a JSON null if there is none. Returns empty if
  /// the path was given as text, and so need not lead to the value that is validated.
  Optional<Value> find(ObjectValue root) {
    if (parent == null) {
      return equals(ROOT) ? Optional.of(root) : Optional.empty();
    }
    return parent.find(root).map(this::partOf);
  }

  private Value partOf(Value whole) {
    if (step instanceof Integer index) {
      return whole instanceof ListValue list && index < list.size()
          ? list.get(index)
          : NullValue.NULL;
    }
    String name = step instanceof Key key ? key.text() : step.toString();
    return whole instanceof ObjectValue object
        ? object.get(name).orElse(NullValue.NULL)
        : NullValue.NULL;
  }

  /// The key of an entry in a map.
  private record Key(String text) {}

  @Override
  public String toString() {
    String result = text;
    if (result == null) {
      String before = parent == null ? "" : parent.toString();
      result =
          switch (step) {
            case Key key -> before + "[" + key.text() + "]";
            case Integer index -> before + "[" + index + "]";
            default -> before.isEmpty() ? step.toString() : before + "." + step;
          };
      text = result;
    }
    return result;
  }
}
