package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Validates lists with a maximum length; since 1.35, the items of a longer list are not validated.
final class LimitedListRules {
  private LimitedListRules() {}

  /// Validates the items of a list.
  static void checkItems(ValidatedField list, int maxItems, Consumer<ValidatedField> itemRule) {
    if (!skipsItems(list, maxItems)) {
      list.items().forEach(itemRule);
    }
    list.requireMaxSize(maxItems);
  }

  private static boolean skipsItems(ValidatedField list, int maxItems) {
    return list.size() > maxItems && list.has(VersionChange.DRA_LONG_LISTS_SKIPPED);
  }

  /// Validates scalars, and reports duplicates.
  ///
  /// @param key formats a value for error messages
  static void checkUniqueValues(
      ValidatedField list,
      int maxItems,
      Consumer<ValidatedField> itemRule,
      Function<ValidatedField, String> key) {
    checkUniqueItems(list, maxItems, itemRule, key, item -> item);
  }

  /// Validates objects, and reports those that repeat the text in a field.
  static void checkUniqueItems(
      ValidatedField list, int maxItems, Consumer<ValidatedField> itemRule, String keyField) {
    checkUniqueItems(
        list,
        maxItems,
        itemRule,
        item -> FieldError.quote(item.field(keyField).text()),
        item -> item.field(keyField));
  }

  /// Validates the items of a list, and reports duplicates.
  ///
  /// @param key returns the part of an item that must be unique, formatted for error messages
  /// @param keyField returns the field on which 1.34 reports a duplicate; later versions report it
  ///   on the item
  static void checkUniqueItems(
      ValidatedField list,
      int maxItems,
      Consumer<ValidatedField> itemRule,
      Function<ValidatedField, String> key,
      UnaryOperator<ValidatedField> keyField) {
    checkUniqueItems(list, maxItems, itemRule, key, key, keyField);
  }

  /// @param shownKey formats the key for error messages
  static void checkUniqueItems(
      ValidatedField list,
      int maxItems,
      Consumer<ValidatedField> itemRule,
      Function<ValidatedField, String> key,
      Function<ValidatedField, String> shownKey,
      UnaryOperator<ValidatedField> keyField) {
    checkItems(list, maxItems, itemRule);
    if (skipsItems(list, maxItems)) {
      return;
    }
    Set<String> seen = new HashSet<>();
    for (ValidatedField item : list.items()) {
      if (!seen.add(key.apply(item))) {
        ValidatedField reported =
            list.has(VersionChange.DRA_DUPLICATES_ON_ITEMS) ? item : keyField.apply(item);
        item.report(FieldError.duplicate(reported.path(), shownKey.apply(item)));
      }
    }
  }
}
