package io.binnacle.apis.resource;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.Set;

/// The names of a claim's requests: `name`, or `name/subrequest` for one of several alternatives.
///
/// @param names the names that a reference to a request may have
record DeviceRequestNames(Set<String> names) {
  private static final String UNKNOWN =
      "must be the name of a request in the claim or the name of a request and a subrequest"
          + " separated by '/'";

  static DeviceRequestNames of(ValidatedField devices) {
    Set<String> names = new HashSet<>();
    for (ValidatedField request : devices.field("requests").items()) {
      String name = request.field("name").text();
      names.add(name);
      for (ValidatedField subrequest : request.field("firstAvailable").items()) {
        names.add(name + "/" + subrequest.field("name").text());
      }
    }
    return new DeviceRequestNames(names);
  }

  /// Validates a reference to a request.
  void check(ValidatedField name) {
    String[] parts = name.text().split("/", -1);
    if (parts.length <= 2) {
      for (String part : parts) {
        DeviceNameRules.checkLabel(name.withValue(Value.of(part)));
      }
    }
    if (!names.contains(name.text())) {
      name.reportInvalidString(UNKNOWN);
    }
  }
}
