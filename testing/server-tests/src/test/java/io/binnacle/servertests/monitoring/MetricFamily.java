package io.binnacle.servertests.monitoring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A metric as a scrape declares it.
///
/// @param labels the sorted label names of its first sample
/// @param help empty if the scrape has none
record MetricFamily(String type, List<String> labels, String help) {
  private static final Pattern FAMILY =
      Pattern.compile("(?m)^(?:# HELP \\S+ (.*)\n)?# TYPE (\\S+) (\\S+)\n([^#].*)?");
  private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

  /// Parses the Prometheus text format, and returns the metrics by name.
  static Map<String, MetricFamily> parse(String scrape) {
    Map<String, MetricFamily> families = new HashMap<>();
    Matcher family = FAMILY.matcher(scrape);
    while (family.find()) {
      String help = family.group(1) == null ? "" : family.group(1).strip();
      String sample = family.group(4) == null ? "" : family.group(4);
      List<String> labels =
          LABEL.matcher(sample).results().map(label -> label.group(1)).sorted().toList();
      families.put(family.group(2), new MetricFamily(family.group(3), labels, help));
    }
    return families;
  }
}
