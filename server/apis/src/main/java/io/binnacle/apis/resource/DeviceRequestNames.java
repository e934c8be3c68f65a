package io.binnacle.apis.resource;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The names of a claim's requests: `name`, or `name/subrequest` for one of several alternatives.
///
/// @param subrequests by the name of their request. Joining the two would copy a huge name for each
///   subrequest, before any limit is checked.
record DeviceRequestNames(Map<String, Set<String>> subrequests) {
  private static final String UNKNOWN =
      "must be the name of a request in the claim or the name of a request and a subrequest"
          + " separated by '/'";

  static DeviceRequestNames of(ValidatedField devices) {
    Map<String, Set<String>> subrequests = new HashMap<>();
    for (ValidatedField request : devices.field("requests").items()) {
      Set<String> names = new HashSet<>();
      subrequests.put(request.field("name").text(), names);
      for (ValidatedField subrequest : request.field("firstAvailable").items()) {
        names.add(subrequest.field("name").text());
      }
    }
    return new DeviceRequestNames(subrequests);
  }

  /// Validates a reference to a request.
  void check(ValidatedField name) {
    String[] parts = name.text().split("/", -1);
    if (parts.length <= 2) {
      for (String part : parts) {
        DeviceNameRules.checkLabel(name.withValue(Value.of(part)));
      }
    }
    Set<String> known = subrequests.get(parts[0]);
    if (known == null || parts.length > 2 || (parts.length == 2 && !known.contains(parts[1]))) {
      name.reportInvalidString(UNKNOWN);
    }
  }
}
