package io.binnacle.discovery;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Makes the names and tags of OpenAPI operations as upstream does. Pure.
final class OperationNames {
  private static final String KUBERNETES_SUFFIX = ".k8s.io";

  /// What an identifier cannot have: a digit at its start, and all but letters, digits and `_`.
  private static final Pattern SEPARATOR = Pattern.compile("^\\p{Nd}|[^\\p{L}\\p{Nd}_]");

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

  /// Joins the words of a text in camel case.
  ///
  /// @param capitalized whether the first word is capitalized too
  static String identifier(String text, boolean capitalized) {
    List<String> words = List.of(SEPARATOR.split(text, -1));
    return words.stream()
        .skip(1)
        .map(OperationNames::capitalize)
        .collect(
            Collectors.joining(
                "", capitalized ? capitalize(words.getFirst()) : words.getFirst(), ""));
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
