package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// Validates lists with a maximum length; the items of a longer list are not validated.
final class LimitedListRules {
  private LimitedListRules() {}

  /// Validates the items of a list.
  static void checkItems(ValidatedField list, int maxItems, Consumer<ValidatedField> itemRule) {
    if (list.size() > maxItems) {
      list.reportTooMany(maxItems);
    } else {
      list.items().forEach(itemRule);
    }
  }

  /// Validates the items of a list, and reports duplicates.
  ///
  /// @param key returns the part of an item that must be unique, formatted for error messages
  static void checkUniqueItems(
      ValidatedField list,
      int maxItems,
      Consumer<ValidatedField> itemRule,
      Function<ValidatedField, String> key) {
    checkItems(list, maxItems, itemRule);
    if (list.size() > maxItems) {
      return;
    }
    Set<String> seen = new HashSet<>();
    for (ValidatedField item : list.items()) {
      String shown = key.apply(item);
      if (!seen.add(shown)) {
        item.report(FieldError.duplicate(item.path(), shown));
      }
    }
  }
}
