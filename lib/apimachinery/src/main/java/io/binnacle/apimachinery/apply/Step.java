package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.codec.GoFloat;
import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;

/// One step of the path to a field. Steps are ordered by kind, then by value. Use the order to
/// compare them: it takes `80` and `80.0` for the same key, and `equals` does not.
record Step(Kind kind, Value value) implements Comparable<Step> {
  enum Kind {
    /// To a member of an object, by its name.
    MEMBER('f'),
    /// To an item of a keyed list, by an object with its key members.
    KEY('k'),
    /// To an item of a set, by its value.
    VALUE('v'),
    /// To an item of any other list, by its position.
    INDEX('i');

    private final char letter;

    Kind(char letter) {
      this.letter = letter;
    }
  }

  static Step member(String name) {
    return new Step(Kind.MEMBER, new TextValue(name));
  }

  static Step key(ObjectValue members) {
    return new Step(Kind.KEY, Values.sortedByName(members));
  }

  static Step index(int position) {
    return new Step(Kind.INDEX, NumberValue.of(position));
  }

  /// Returns the name of the member to which the step leads.
  String name() {
    return ((TextValue) value).text();
  }

  /// Returns the step as `FieldsV1` writes it: `f:spec`, `k:{"name":"c"}`, `v:"a"`, `i:0`.
  String encode() {
    return kind.letter + ":" + (kind == Kind.MEMBER ? name() : JsonWriter.text(value));
  }

  /// Returns true only if [#encode] gives the same for both steps. Equality alone does not show
  /// that for values with objects in them, since it ignores the order of members.
  boolean encodesLike(Step other) {
    if (Values.identical(this, other)) {
      return true;
    }
    if (kind != other.kind || !value.equals(other.value)) {
      return false;
    }
    if (kind == Kind.KEY && value instanceof ObjectValue sorted) {
      for (int i = 0; i < sorted.size(); i++) {
        if (!isScalar(sorted.valueAt(i))) {
          return false;
        }
      }
      return true;
    }
    return isScalar(value);
  }

  private static boolean isScalar(Value value) {
    return !(value instanceof ObjectValue || value instanceof ListValue);
  }

  /// Returns the hash that belongs to [#encodesLike]. A String keeps its hash, a [Value] does not.
  int encodingHash() {
    return value instanceof TextValue text ? text.text().hashCode() : value.hashCode();
  }

  /// Reverses [#encode]; empty for a kind of step that only later versions of Kubernetes know.
  static Optional<Step> decode(String text) throws MalformedFieldsException {
    if (text.length() < 2) {
      throw new MalformedFieldsException("key must be 2 characters long:");
    }
    if (text.charAt(1) != ':') {
      throw new MalformedFieldsException("missing colon: " + text);
    }
    String rest = text.substring(2);
    try {
      return Optional.ofNullable(
          switch (text.charAt(0)) {
            case 'f' -> member(rest);
            case 'v' -> new Step(Kind.VALUE, json(rest));
            case 'i' -> index(Integer.parseInt(rest));
            case 'k' -> {
              if (json(rest) instanceof ObjectValue members) {
                yield key(members);
              }
              throw new MalformedFieldsException("a key must be an object: " + text);
            }
            default -> null;
          });
    } catch (NumberFormatException notNumber) {
      throw new MalformedFieldsException("an index must be a number: " + text, notNumber);
    } catch (MalformedException malformed) {
      throw new MalformedFieldsException(String.valueOf(malformed.getMessage()), malformed);
    }
  }

  private static Value json(String text) throws MalformedException {
    return JsonReader.read(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public int compareTo(Step other) {
    if (Values.identical(this, other)) {
      return 0;
    }
    if (kind != other.kind) {
      return kind.compareTo(other.kind);
    }
    return switch (kind) {
      case MEMBER -> GoStrings.compare(name(), other.name());
      case KEY -> Values.compareSorted((ObjectValue) value, (ObjectValue) other.value);
      case VALUE, INDEX -> Values.compare(value, other.value);
    };
  }

  /// Returns the step as messages show it: `.spec`, `[name="c",port=80]`, `[="a"]`, `[0]`.
  @Override
  public String toString() {
    return switch (kind) {
      case MEMBER -> "." + name();
      case KEY -> "[" + show((ObjectValue) value, ",") + "]";
      case VALUE -> "[=" + show(value) + "]";
      case INDEX -> "[" + show(value) + "]";
    };
  }

  private static String show(Value value) {
    return switch (value) {
      case NumberValue.FloatNumber floating -> GoFloat.format(floating.number());
      case TextValue text -> FieldError.quote(text.text());
      case ListValue list ->
          list.stream().map(Step::show).collect(Collectors.joining(",", "[", "]"));
      // Kubernetes has no separator between these members.
      case ObjectValue object -> show(object, "");
      default -> JsonWriter.text(value);
    };
  }

  private static String show(ObjectValue object, String separator) {
    return object.names().stream()
        .map(name -> name + "=" + show(object.get(name).orElseThrow()))
        .collect(Collectors.joining(separator));
  }
}
