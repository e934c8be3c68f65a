package io.binnacle.apimachinery.error;

/// Upstream's messages about kinds that it does not know. Pure.
public final class SchemeErrors {
  /// Upstream names its scheme by the source line that creates it.
  private static final String IN_SCHEME = " in scheme \"pkg/runtime/scheme.go:111\"";

  private SchemeErrors() {}

  public static String notRegistered(String kind, String apiVersion) {
    return noKind(kind, "version " + FieldError.quote(apiVersion));
  }

  public static String notRegisteredInGroup(String kind, String group) {
    return noKind(kind, "the internal version of group " + FieldError.quote(group));
  }

  public static String typeNotRegistered(String goType) {
    return "no kind is registered for the type " + goType + IN_SCHEME;
  }

  private static String noKind(String kind, String where) {
    return "no kind " + FieldError.quote(kind) + " is registered for " + where + IN_SCHEME;
  }
}
