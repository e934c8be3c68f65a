package io.binnacle.servertests.amplification;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// How one field grows.
record Growth(Site site, Style style) {
  /// Makes a string about as large as a list of the same size.
  static final int CHARACTERS_PER_ITEM = 60;

  enum Style {
    /// Copies of a list's first item.
    EQUAL,
    /// Entries with different keys, or items that differ in all members that stay valid.
    DISTINCT,
    /// Like [#DISTINCT], but names differ even if they then refer to nothing.
    RENAMED,
    LONG_KEY,
    LETTERS,
    DIGITS,
    SLASHES,
    DOTS,
    COMMAS,
    UNPRINTABLE,
    /// The start of a variable reference, repeated.
    HAYSTACK,
    /// Almost occurs at each position of [#HAYSTACK].
    NEEDLE
  }

  /// @param varies selects the members in which distinct items differ
  ObjectValue apply(ObjectValue object, int size, Predicate<String> varies) {
    int length = size * CHARACTERS_PER_ITEM;
    return switch (style) {
      case EQUAL -> withItems(object, size, _ -> false);
      case DISTINCT -> withItems(object, size, varies);
      case RENAMED -> withItems(object, size, varies.or(".name"::equals));
      case LONG_KEY ->
          site.edit(
              object,
              map -> ObjectValue.of("a.".repeat(length / 2) + "a", ((ObjectValue) map).valueAt(0)));
      case LETTERS -> withText(object, text -> text + "a".repeat(length));
      case DIGITS -> withText(object, _ -> "1".repeat(length));
      case SLASHES -> withText(object, text -> text + "/a".repeat(length / 2));
      case DOTS -> withText(object, text -> text + ".a".repeat(length / 2));
      case COMMAS -> withText(object, text -> "1,".repeat(length / 2) + text);
      case UNPRINTABLE -> withText(object, _ -> "\t".repeat(length / 2));
      case HAYSTACK -> withText(object, _ -> "$(".repeat(length / 2));
      case NEEDLE -> withParentTwice(withText(object, _ -> "$(".repeat(length / 4) + "a"));
    };
  }

  private ObjectValue withText(ObjectValue object, UnaryOperator<String> change) {
    return site.editElement(
        object,
        value -> Value.of(change.apply(value instanceof TextValue text ? text.text() : "")));
  }

  /// Some rules compare strings only when an item is repeated.
  private ObjectValue withParentTwice(ObjectValue object) {
    return site.parent()
        .filter(Site::isList)
        .map(list -> new Growth(list, Style.EQUAL).withItems(object, 2, _ -> false))
        .orElse(object);
  }

  private ObjectValue withItems(ObjectValue object, int size, Predicate<String> varies) {
    return site.edit(
        object,
        value ->
            value instanceof ListValue list
                ? grown(list, size, varies)
                : grown((ObjectValue) value, size));
  }

  private static ListValue grown(ListValue list, int size, Predicate<String> varies) {
    Stream<Value> added =
        IntStream.range(1, size).mapToObj(i -> DistinctValues.of(list.get(0), i, varies));
    return new ListValue(Stream.concat(list.stream(), added).toList());
  }

  private ObjectValue grown(ObjectValue map, int size) {
    ObjectValue example = (ObjectValue) site.example();
    ObjectValue.Builder entries = ObjectValue.builder().putAll(map);
    for (int i = 1; i < size; i++) {
      entries.put(example.nameAt(0) + DistinctValues.name(i), example.valueAt(0));
    }
    return entries.build();
  }

  @Override
  public String toString() {
    return site + ":" + style.name().toLowerCase(Locale.ROOT);
  }
}
