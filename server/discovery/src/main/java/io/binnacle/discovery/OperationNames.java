package io.binnacle.discovery;

import java.util.Locale;

/// Makes the names and tags of OpenAPI operations as upstream does. Pure.
final class OperationNames {
  private static final String KUBERNETES_SUFFIX = ".k8s.io";

  private OperationNames() {}

  /// Returns the name of a group and version in operationIds: `RbacAuthorizationV1` for
  /// `rbac.authorization.k8s.io/v1`.
  static String groupName(String group, String version) {
    return groupName(group) + identifier(version, /* capitalized= */ true);
  }

  /// Returns the name of a group in operationIds, without the suffix `.k8s.io`.
  static String groupName(String group) {
    return identifier(withoutSuffix(group), /* capitalized= */ true);
  }

  private static String withoutSuffix(String group) {
    String shortName =
        group.endsWith(KUBERNETES_SUFFIX)
            ? group.substring(0, group.length() - KUBERNETES_SUFFIX.length())
            : group;
    return shortName.isEmpty() ? "core" : shortName;
  }

  /// Returns the tag of a group and version: `core_v1`, `rbacAuthorization_v1`.
  static String tag(String group, String version) {
    return tag(group) + "_" + identifier(version, /* capitalized= */ false);
  }

  static String tag(String group) {
    return identifier(withoutSuffix(group), /* capitalized= */ false);
  }

  /// Removes the characters that operationIds cannot have, and capitalizes the character after each
  /// (`ToValidOperationID` upstream).
  ///
  /// @param capitalized whether the first character is capitalized too
  static String identifier(String text, boolean capitalized) {
    StringBuilder valid = new StringBuilder(text.length());
    boolean capital = capitalized;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isLetter(c) || c == '_' || (i > 0 && Character.isDigit(c))) {
        valid.append(capital ? Character.toUpperCase(c) : c);
        capital = false;
      } else {
        capital = true;
      }
    }
    return valid.toString();
  }

  static String capitalize(String word) {
    return word.isEmpty() ? "" : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }

  /// Adds an article: `a Pod`, `an Ingress`; plurals such as `Endpoints` have none.
  static String withArticle(String kind) {
    if (kind.endsWith("s") && !kind.endsWith("ss")) {
      return kind;
    }
    return ("AEIOUaeiou".indexOf(kind.charAt(0)) >= 0 ? "an " : "a ") + kind;
  }
}
