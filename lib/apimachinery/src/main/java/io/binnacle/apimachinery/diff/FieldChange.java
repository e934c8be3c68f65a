package io.binnacle.apimachinery.diff;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A field that was added, changed or removed.
///
/// @param path from the root of the object to the field
public record FieldChange(List<Step> path, Optional<Value> before, Optional<Value> after) {
  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w-]+");
  private static final int MAX_SHAPE_LENGTH = 64;

  /// A member name, or a list item such as `name=web` or `0`. Comparable, so that hash tables stay
  /// fast for names with equal hashes.
  public record Step(String name, boolean isItem) implements Comparable<Step> {
    /// Returns `web` for the item `name=web`.
    public String itemName() {
      return name.substring(name.indexOf('=') + 1);
    }

    @Override
    public int compareTo(Step other) {
      int order = name.compareTo(other.name);
      return order != 0 ? order : Boolean.compare(isItem, other.isItem);
    }
  }

  /// Returns a path such as `spec.containers[].image`, to be compared with well-known ones; empty
  /// if it is longer than they are.
  public static String shape(List<Step> path) {
    StringBuilder shape = new StringBuilder();
    for (Step step : path) {
      String name = step.isItem() ? "[]" : step.name();
      if (shape.length() + name.length() > MAX_SHAPE_LENGTH) {
        return "";
      }
      shape.append(step.isItem() || shape.isEmpty() ? "" : ".").append(name);
    }
    return shape.toString();
  }

  public String shape() {
    return shape(path);
  }

  /// Returns the change of a member of this field.
  public FieldChange member(String name) {
    Function<Value, Optional<Value>> member =
        value -> value instanceof ObjectValue object ? object.get(name) : Optional.empty();
    return new FieldChange(
        Stream.concat(path.stream(), Stream.of(new Step(name, /* isItem= */ false))).toList(),
        before.flatMap(member),
        after.flatMap(member));
  }

  /// Whether a field or list items were only taken away.
  public boolean isRemoval() {
    return after.isEmpty()
        || (before.orElse(null) instanceof ListValue old
            && after.get() instanceof ListValue current
            && current.size() < old.size());
  }

  /// Returns a path such as `spec.containers[name=web].image` or `data["ca.crt"]`.
  public String pathText(int maxLength) {
    StringBuilder text = new StringBuilder();
    for (Step step : path) {
      if (text.length() > maxLength) {
        break;
      }
      String name = step.name().substring(0, Math.min(step.name().length(), maxLength + 1));
      if (step.isItem()) {
        text.append('[').append(name).append(']');
      } else if (PLAIN_NAME.matcher(name).matches()) {
        text.append(text.isEmpty() ? "" : ".").append(name);
      } else {
        text.append('[').append(FieldError.quote(name)).append(']');
      }
    }
    return Excerpt.of(text.toString(), maxLength);
  }
}
