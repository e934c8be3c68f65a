package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.spi.SpiException;
import java.util.LinkedHashSet;
import java.util.Set;

/// Collects the errors of a configuration, in the words of kube-apiserver. Confined to one thread.
final class FieldErrors {
  private final Set<String> errors = new LinkedHashSet<>();

  void required(String path, String detail) {
    add(path, "Required value", detail);
  }

  void invalid(String path, String value, String detail) {
    add(path, "Invalid value: " + quote(value), detail);
  }

  /// @param json the invalid value as JSON
  void invalidJson(String path, String json, String detail) {
    add(path, "Invalid value: " + json, detail);
  }

  void duplicate(String path, String value) {
    add(path, "Duplicate value: " + quote(value), "");
  }

  void forbidden(String path, String detail) {
    add(path, "Forbidden", detail);
  }

  void tooMany(String path, int count, int max) {
    add(path, "Too many: " + count, "must have at most " + max + " items");
  }

  private void add(String path, String error, String detail) {
    errors.add(path + ": " + error + (detail.isEmpty() ? "" : ": " + detail));
  }

  private static String quote(String text) {
    return '"'
        + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t")
        + '"';
  }

  /// @throws SpiException with all errors, if there are any
  void throwIfAny() throws SpiException {
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured(
          "invalid authentication configuration: " + AggregateError.message(errors));
    }
  }
}
