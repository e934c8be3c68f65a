package io.binnacle.manifests;

import io.binnacle.apimachinery.yaml.YamlNode;
import io.binnacle.manifests.ManifestProblem.Place;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Where an object is written. Lines are looked up only for problems.
///
/// @param path the object's place in a List, such as `items[3].`; empty for the whole document
record SourceLocation(SourceDocument document, String path) {
  private static final Pattern INDEX = Pattern.compile("\\[(\\d{1,9})]");

  SourceLocation item(int index) {
    return new SourceLocation(document, path + "items[" + index + "].");
  }

  /// Returns the place of a field, or of its nearest parent that the manifest has.
  ///
  /// @param field such as `spec.ports[0].name`; empty for the object
  Place of(String field) {
    int line = document.tree().map(root -> line(root, "." + path + field, root.line())).orElse(0);
    return document.place(document.firstLine() + line);
  }

  /// @param rest the path below the node, in which keys may contain dots
  private static int line(YamlNode node, String rest, int lineOfNode) {
    Matcher index = INDEX.matcher(rest);
    if (node instanceof YamlNode.Sequence list
        && index.lookingAt()
        && Integer.parseInt(index.group(1)) < list.items().size()) {
      YamlNode item = list.items().get(Integer.parseInt(index.group(1)));
      return line(item, rest.substring(index.end()), item.line());
    }
    if (!(node instanceof YamlNode.Mapping mapping)) {
      return lineOfNode;
    }
    return mapping.members().stream()
        .filter(member -> stepLength(member, rest) > 0)
        .max(Comparator.comparingInt(member -> stepLength(member, rest)))
        .map(
            member ->
                line(member.value(), rest.substring(stepLength(member, rest)), member.key().line()))
        .orElse(lineOfNode);
  }

  /// Returns the length of the `.KEY` or `[KEY]` with which a path begins; 0 if it has another key.
  private static int stepLength(YamlNode.Member member, String path) {
    if (!(member.key() instanceof YamlNode.Scalar key)) {
      return 0;
    }
    return Stream.of("." + key.text(), "[" + key.text() + "]")
        .filter(
            step -> path.equals(step) || path.startsWith(step + ".") || path.startsWith(step + "["))
        .mapToInt(String::length)
        .findFirst()
        .orElse(0);
  }
}
