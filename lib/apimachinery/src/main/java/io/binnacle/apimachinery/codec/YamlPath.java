package io.binnacle.apimachinery.codec;

import java.util.ArrayDeque;
import java.util.Deque;

/// Where a value is in a document. Its text is built only when an error needs it.
sealed interface YamlPath {
  record Root() implements YamlPath {}

  record Member(YamlPath parent, String name) implements YamlPath {}

  record Item(YamlPath parent, int index) implements YamlPath {}

  /// Returns the path as in `spec.ports[0].name`.
  default String text() {
    Deque<String> steps = new ArrayDeque<>();
    for (YamlPath at = this; !(at instanceof Root); ) {
      if (at instanceof Member(YamlPath parent, String name)) {
        steps.push(parent instanceof Root ? name : "." + name);
        at = parent;
      } else if (at instanceof Item(YamlPath parent, int index)) {
        steps.push("[" + index + "]");
        at = parent;
      }
    }
    return String.join("", steps);
  }
}
