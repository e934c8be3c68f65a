package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.yaml.YamlNode;
import java.util.HashMap;
import java.util.Map;

/// The lines of the fields in a YAML or JSON configuration file, for error messages.
public final class YamlLines {
  /// Deeper fields are reported at their ancestor, which bounds the recursion.
  private static final int MAX_DEPTH = 32;

  private final Map<String, Integer> byPath = new HashMap<>();

  private YamlLines() {}

  /// @throws MalformedException if the text is not YAML
  public static YamlLines of(byte[] yaml) throws MalformedException {
    YamlLines lines = new YamlLines();
    YamlReader.firstDocument(yaml)
        .ifPresent(document -> lines.add(document.root(), new YamlPath.Root(), 0));
    return lines;
  }

  private void add(YamlNode node, YamlPath path, int depth) {
    byPath.putIfAbsent(path.text(), node.line());
    if (depth == MAX_DEPTH) {
      return;
    }
    if (node instanceof YamlNode.Mapping mapping) {
      for (YamlNode.Member member : mapping.members()) {
        if (member.key() instanceof YamlNode.Scalar key) {
          YamlPath inner = new YamlPath.Member(path, key.text());
          byPath.put(inner.text(), key.line());
          add(member.value(), inner, depth + 1);
        }
      }
    } else if (node instanceof YamlNode.Sequence sequence) {
      for (int i = 0; i < sequence.items().size(); i++) {
        add(sequence.items().get(i), new YamlPath.Item(path, i), depth + 1);
      }
    }
  }

  /// Returns the line of a field, counted from 1. For a field that is missing or comes from an
  /// alias, returns the line of its nearest ancestor.
  ///
  /// @param path the field as in `profiles[0].plugins`
  public int lineOf(String path) {
    String known = path;
    while (!known.isEmpty() && !byPath.containsKey(known)) {
      int last = Math.max(known.lastIndexOf('.'), known.lastIndexOf('['));
      known = known.substring(0, Math.max(0, last));
    }
    return byPath.getOrDefault(known, 0) + 1;
  }
}
