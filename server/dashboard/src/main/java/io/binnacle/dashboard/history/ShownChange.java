package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.diff.FieldChange;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A changed field in a response.
///
/// @param before as YAML; like `after`, cut to a length, or left out if `diff` has the change
/// @param diff the [DiffLines] of a value that was replaced, and is long or has several lines
record ShownChange(
    String path, Optional<String> before, Optional<String> after, Optional<List<String>> diff) {

  /// The indentation of deeply nested YAML can make it hundreds of times as long as its JSON.
  private static final long MAX_YAML_GROWTH = 4;

  /// @param maxLength of each value, in characters
  static ShownChange of(FieldChange change, int maxLength) {
    String path = change.pathText(maxLength);
    Optional<String> before = change.before().map(value -> yaml(value, maxLength));
    Optional<String> after = change.after().map(value -> yaml(value, maxLength));
    if (before.isEmpty() || after.isEmpty()) {
      return new ShownChange(path, before, after, Optional.empty());
    }
    boolean isCut = Math.max(before.get().length(), after.get().length()) >= maxLength;
    if (!isCut && Stream.of(before.get(), after.get()).noneMatch(text -> text.contains("\n"))) {
      return new ShownChange(path, before, after, Optional.empty());
    }
    return new ShownChange(
        path,
        before.filter(_ -> !isCut),
        after.filter(_ -> !isCut),
        Optional.of(diff(change.before().orElseThrow(), change.after().orElseThrow(), maxLength)));
  }

  private static String yaml(Value value, int maxLength) {
    // One character is the final newline, and another shows that the text is too long.
    String start = YamlWriter.prefix(value, maxLength + 2);
    return Excerpt.of(start.length() < maxLength + 2 ? start.stripTrailing() : start, maxLength);
  }

  /// Texts are compared by their own lines, since YAML folds and escapes them.
  private static List<String> diff(Value before, Value after, int maxLength) {
    if (before instanceof TextValue(String old) && after instanceof TextValue(String current)) {
      return DiffLines.between(old, current, maxLength);
    }
    String oldJson = before.toJson();
    String json = after.toJson();
    int limit = Math.clamp(MAX_YAML_GROWTH * (oldJson.length() + json.length()), 1000, 1 << 30);
    String oldYaml = YamlWriter.prefix(before, limit);
    String yaml = YamlWriter.prefix(after, limit);
    return Math.max(oldYaml.length(), yaml.length()) < limit
        ? DiffLines.between(oldYaml, yaml, maxLength)
        : DiffLines.between(oldJson, json, maxLength);
  }
}
