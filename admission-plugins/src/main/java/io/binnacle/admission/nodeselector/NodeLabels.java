package io.binnacle.admission.nodeselector;

import java.util.Map;
import java.util.TreeMap;

/// Reads labels of nodes that are written as `zone=west,disk=ssd`. Pure.
final class NodeLabels {
  private NodeLabels() {}

  /// Thrown for a text that is not a list of labels with values.
  static final class InvalidSelectorException extends Exception {
    private static final long serialVersionUID = 1;

    private InvalidSelectorException(String message) {
      super(message);
    }
  }

  static Map<String, String> parse(String selector) throws InvalidSelectorException {
    Map<String, String> labels = new TreeMap<>();
    if (selector.isEmpty()) {
      return labels;
    }
    for (String label : selector.split(",", -1)) {
      String[] parts = label.split("=", -1);
      if (parts.length != 2) {
        throw new InvalidSelectorException("invalid selector: [" + String.join(" ", parts) + "]");
      }
      labels.put(parts[0].strip(), parts[1].strip());
    }
    return labels;
  }
}
