package io.binnacle.apis.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.value.DeepEquality;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// The rules that upstream declares by tags on its API types, for [KindRules#validateDeclared].
/// They repeat rules of the kind with more general messages. Pure.
public final class DeclarativeValidation {
  private static final int LONGEST_DRIVER_NAME = 63;

  private DeclarativeValidation() {}

  /// Checks that a number is not below a limit; an absent one is fine.
  public static void requireAtLeast(ValidatedField number, long least) {
    number.requireAtLeast(least, "must be greater than or equal to " + least);
  }

  /// Checks that a field is not empty, and that an update does not change it.
  ///
  /// @param old the stored object; empty on creation
  /// @return whether both hold, so that the field's other rules apply
  public static boolean requireImmutable(
      ValidatedField object, Optional<ObjectValue> old, String... path) {
    ValidatedField field = object.field(path);
    boolean isPresent =
        field.isPresent() && (field.value().get() instanceof ObjectValue || !field.isEmpty());
    if (!isPresent) {
      field.reportRequired();
    }
    boolean isChanged = old.isPresent() && !old.get().at(path).equals(field.value());
    if (isChanged) {
      field.reportInvalid("field is immutable", "null");
    }
    return isPresent && !isChanged;
  }

  /// Returns whether declared rules apply to a field: they do not to a value that an update keeps.
  public static boolean isNewOrChanged(
      ValidatedField object, Optional<ObjectValue> old, String... path) {
    return old.isEmpty()
        || !DeepEquality.semanticDeepEqual(object.field(path).value(), old.get().at(path));
  }

  /// Checks that an update does not change a field, which may be absent.
  public static void checkImmutable(
      ValidatedField object, Optional<ObjectValue> old, String... path) {
    if (old.isPresent() && isNewOrChanged(object, old, path)) {
      object.field(path).reportInvalid("field is immutable", "null");
    }
  }

  /// Checks the length of a list, and the items of one that is not too long.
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

  /// Checks the name of a CSI or DRA driver.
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
