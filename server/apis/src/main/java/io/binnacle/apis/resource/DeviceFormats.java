package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The formats of names in declarative validation. [DeviceNameRules] has the handwritten rules for
/// the same names, whose messages differ.
final class DeviceFormats {

  private static final int LONGEST_DOMAIN = 63;
  private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private DeviceFormats() {}

  static List<String> uuid(String text) {
    return UUID.matcher(text).matches()
        ? List.of()
        : List.of("must be a lowercase UUID in 8-4-4-4-12 format");
  }

  static List<String> extendedResourceName(String name) {
    List<String> errors = new ArrayList<>();
    if (!name.contains("/")) {
      errors.add("a name must be a domain-prefixed path, such as 'example.com/my-prop'");
    }
    if (name.contains("kubernetes.io/")) {
      errors.add("must not have \"kubernetes.io/\" domain");
    }
    if (name.startsWith("requests.")) {
      errors.add("must not have \"requests.\" prefix");
    }
    errors.addAll(NameRules.labelKey("requests." + name));
    return errors;
  }

  static void checkPool(ValidatedField name) {
    DeviceNameRules.checkPool(
        name,
        (position, segment) -> {
          String prefix = "segment " + position + ": ";
          if (segment.isEmpty()) {
            name.reportInvalid(prefix + "must not be empty");
          } else {
            checkSubdomain(segment, prefix, name);
          }
        });
  }

  /// Validates the name of an attribute with its domain, unless the field is absent.
  static void checkFullyQualified(ValidatedField name) {
    if (!name.isPresent()) {
      return;
    }
    DeviceNameRules.checkQualified(
        name.text(), name, "prefix", "name", domain -> checkDomain(domain, name));
    if (!name.text().contains("/")) {
      name.reportInvalid(DeviceNameRules.NOT_FULLY_QUALIFIED);
    }
  }

  private static void checkDomain(String domain, ValidatedField reported) {
    if (NameRules.bytes(domain) > LONGEST_DOMAIN) {
      reported.reportTooLong(LONGEST_DOMAIN);
    }
    checkSubdomain(domain, "prefix: ", reported);
  }

  private static void checkSubdomain(String part, String prefix, ValidatedField reported) {
    NameRules.declaredSubdomain(part)
        .forEach(error -> reported.reportInvalid(prefix + error, FieldError.quote(part)));
  }
}
