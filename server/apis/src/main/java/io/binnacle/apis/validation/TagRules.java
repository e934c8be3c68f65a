package io.binnacle.apis.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.kernel.strategy.KindTraits;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// The checks of single tags, for [TaggedRules].
public final class TagRules {

  private static final int LONGEST_DRIVER_NAME = 63;

  private TagRules() {}

  /// Returns whether tags apply to a field: they do not to a value that an update keeps.
  public static boolean isNewOrChanged(
      ValidatedField object, Optional<ValidatedField> old, String... path) {
    return old.isEmpty()
        || !KindTraits.semanticDeepEqual(object.field(path).value(), old.get().field(path).value());
  }

  /// Checks the tag `immutable`.
  public static void checkImmutable(
      ValidatedField object, Optional<ValidatedField> old, String... path) {
    if (old.isPresent() && isNewOrChanged(object, old, path)) {
      object.field(path).reportInvalid("field is immutable", "null");
    }
  }

  /// Checks the tag `maxItems`, and the items of a list that is not too long.
  public static void checkList(
      ValidatedField list, int maxItems, Consumer<ValidatedField> itemRule) {
    if (list.size() > maxItems) {
      list.reportTooMany(maxItems);
    } else {
      list.items().forEach(itemRule);
    }
  }

  /// Does the same as [#checkList] for a list whose items differ in a key. An error prints the
  /// whole item.
  public static void checkUniqueList(
      ValidatedField list,
      int maxItems,
      Function<ValidatedField, ?> key,
      Consumer<ValidatedField> itemRule) {
    if (list.size() <= maxItems) {
      Set<Object> seen = new HashSet<>();
      list.items().stream()
          .filter(item -> !seen.add(key.apply(item)))
          .forEach(ValidatedField::reportDuplicate);
    }
    checkList(list, maxItems, itemRule);
  }

  /// Checks the tags of the name of a CSI or DRA driver.
  public static void checkDriverName(ValidatedField name) {
    name.checkRequired(NameRules::declaredCaselessSubdomain);
    if (name.text().codePointCount(0, name.text().length()) > LONGEST_DRIVER_NAME) {
      name.report(
          FieldError.withoutValue(
              FieldError.Type.TOO_LONG,
              name.path(),
              "may not be more than " + LONGEST_DRIVER_NAME + " characters"));
    }
  }

  /// Checks that exactly one of the members of a union is set.
  public static void checkUnion(ValidatedField union, List<String> members) {
    List<String> set = members.stream().filter(member -> union.field(member).isPresent()).toList();
    String all = "`" + String.join("`, `", members) + "`";
    if (set.isEmpty()) {
      union.reportInvalid("must specify one of: " + all, ValidatedField.NO_VALUE);
    } else if (set.size() > 1) {
      union.reportInvalid(
          "must specify exactly one of: " + all,
          FieldError.quote("{" + String.join(", ", set) + "}"));
    }
  }
}
