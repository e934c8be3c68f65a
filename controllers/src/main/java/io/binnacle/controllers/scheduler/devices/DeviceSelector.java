package io.binnacle.controllers.scheduler.devices;

import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A CEL expression that selects devices. Only the most common form is supported: comparisons of
/// the driver and of attributes with constants, joined by `&&`.
///
/// ```
/// device.driver == "gpu.example.com" && device.attributes["gpu.example.com"].model == "A100"
/// ```
record DeviceSelector(List<Comparison> comparisons) {
  private static final String TEXT = "(?:\"([^\"\\\\]*)\"|'([^'\\\\]*)')";
  private static final Pattern DRIVER = Pattern.compile("device\\.driver\\s*==\\s*" + TEXT);
  private static final Pattern ATTRIBUTE =
      Pattern.compile(
          "device\\.attributes\\["
              + TEXT
              + "\\]\\.([A-Za-z_][A-Za-z0-9_]*)(?:\\s*==\\s*(?:"
              + TEXT
              + "|(true|false)|(-?[0-9]{1,18})))?");

  /// @param domain empty to compare the driver
  private record Comparison(String domain, String attribute, Value constant) {
    boolean isTrueFor(Device device) {
      return domain.isEmpty()
          ? Value.of(device.id().driver()).equals(constant)
          : device.attribute(domain, attribute).equals(Optional.of(constant));
    }
  }

  /// Parses an expression; empty if it has another form.
  static Optional<DeviceSelector> parse(String expression) {
    List<Comparison> comparisons = new ArrayList<>();
    for (String part : expression.strip().split("\\s*&&\\s*", -1)) {
      Matcher driver = DRIVER.matcher(part);
      Matcher attribute = ATTRIBUTE.matcher(part);
      if (driver.matches()) {
        comparisons.add(new Comparison("", "", Value.of(text(driver, 1))));
      } else if (attribute.matches()) {
        comparisons.add(
            new Comparison(text(attribute, 1), attribute.group(3), constant(attribute)));
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(new DeviceSelector(List.copyOf(comparisons)));
  }

  /// Returns a text in double or single quotes.
  private static String text(Matcher matcher, int group) {
    String inDoubleQuotes = matcher.group(group);
    return inDoubleQuotes == null ? String.valueOf(matcher.group(group + 1)) : inDoubleQuotes;
  }

  private static Value constant(Matcher attribute) {
    if (attribute.group(7) != null) {
      return Value.of(Long.parseLong(attribute.group(7)));
    }
    boolean isText = attribute.group(4) != null || attribute.group(5) != null;
    return isText ? Value.of(text(attribute, 4)) : Value.of(!"false".equals(attribute.group(6)));
  }

  boolean selects(Device device) {
    return comparisons.stream().allMatch(comparison -> comparison.isTrueFor(device));
  }
}
