package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;
import java.util.Locale;

/// Validates the names in a CustomResourceDefinition, as `ValidateCustomResourceDefinitionNames` of
/// Kubernetes does.
final class CrdNameRules {
  private CrdNameRules() {}

  static void check(ValidatedField names) {
    checkOptional(names.field("plural"));
    checkOptional(names.field("singular"));
    checkMixedCaseLabel(names.field("kind"));
    checkMixedCaseLabel(names.field("listKind"));
    names.field("shortNames").items().forEach(CrdNameRules::checkLabel);
    ValidatedField list = names.field("listKind");
    if (!list.isEmpty() && names.field("kind").is(list.text())) {
      list.reportInvalid("kind and listKind may not be the same");
    }
    names.field("categories").items().forEach(CrdNameRules::checkLabel);
  }

  private static void checkOptional(ValidatedField name) {
    if (!name.isEmpty()) {
      checkLabel(name);
    }
  }

  /// Reports all errors of a DNS label as one.
  static void checkLabel(ValidatedField name) {
    List<String> errors = NameRules.dns1035Label(name.text());
    if (!errors.isEmpty()) {
      name.reportInvalid(String.join(",", errors));
    }
  }

  private static void checkMixedCaseLabel(ValidatedField kind) {
    List<String> errors = NameRules.dns1035Label(kind.text().toLowerCase(Locale.ROOT));
    if (!kind.isEmpty() && !errors.isEmpty()) {
      kind.reportInvalid(
          "may have mixed case, but should otherwise match: " + String.join(",", errors));
    }
  }
}
