package io.binnacle.manifests;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.yaml.YamlDocument;
import io.binnacle.apimachinery.yaml.YamlNode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Where an object is written. Lines are looked up only for errors, by parsing the text again: the
/// syntax tree of a whole cluster is too large to keep.
///
/// @param text the document that contains the object
/// @param firstLine the line of the file where the text begins, counted from 1
/// @param path the object's place in a List, such as `items[3].`; empty for the whole document
record SourceLocation(String file, String text, int firstLine, String path) {
  SourceLocation item(int index) {
    return new SourceLocation(file, text, firstLine, path + "items[" + index + "].");
  }

  /// Returns `FILE:LINE` of a field, or of its nearest parent that the manifest has.
  ///
  /// @param field such as `spec.ports[0].name`; empty for the object
  String of(String field) {
    Optional<YamlDocument> document;
    try {
      document = YamlReader.firstDocument(text.getBytes(StandardCharsets.UTF_8));
    } catch (MalformedException jsonThatIsNotYaml) {
      document = Optional.empty();
    }
    return file + ":" + (firstLine + document.map(found -> line(found.root(), field)).orElse(0));
  }

  private int line(YamlNode root, String field) {
    YamlNode node = root;
    int line = root.line();
    for (String step : (path + field).split("[.\\[\\]]+", -1)) {
      if (node instanceof YamlNode.Sequence list
          && step.matches("\\d{1,9}")
          && Integer.parseInt(step) < list.items().size()) {
        node = list.items().get(Integer.parseInt(step));
        line = node.line();
        continue;
      }
      Optional<YamlNode.Member> member = member(node, step);
      if (member.isEmpty()) {
        break;
      }
      node = member.get().value();
      line = member.get().key().line();
    }
    return line;
  }

  private static Optional<YamlNode.Member> member(YamlNode node, String name) {
    return node instanceof YamlNode.Mapping mapping
        ? mapping.members().stream()
            .filter(
                member -> member.key() instanceof YamlNode.Scalar key && key.text().equals(name))
            .findFirst()
        : Optional.empty();
  }
}
