package io.binnacle.settings;

import java.util.Locale;

/// Converts a name in camel case, as Kubernetes writes plugins and fields, to the kebab case of
/// plugins and keys here: `NamespaceLifecycle` to `namespace-lifecycle`.
public final class KebabCase {
  private KebabCase() {}

  public static String of(String camelCase) {
    return camelCase
        .replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])(?![A-Z]s$)", "-")
        .toLowerCase(Locale.ROOT);
  }
}
