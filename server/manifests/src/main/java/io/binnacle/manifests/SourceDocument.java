package io.binnacle.manifests;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.yaml.YamlDocument;
import io.binnacle.apimachinery.yaml.YamlNode;
import io.binnacle.manifests.ManifestProblem.Place;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One YAML or JSON document of a file. Thread-safe.
final class SourceDocument {
  private static final Pattern HELM_SOURCE = Pattern.compile("\\s*+# Source: (\\S+)");

  private final String file;
  private final String text;
  private final int firstLine;

  /// The syntax tree of a whole cluster is too large to keep, but a List with thousands of problems
  /// must not be parsed for each.
  private volatile SoftReference<Tree> tree = new SoftReference<>(null);

  private record Tree(Optional<YamlNode> root) {}

  /// @param firstLine the line of the file where the text begins, counted from 1
  SourceDocument(String file, String text, int firstLine) {
    this.file = file;
    this.text = text;
    this.firstLine = firstLine;
  }

  String text() {
    return text;
  }

  int firstLine() {
    return firstLine;
  }

  /// @param line a line of the file
  Place place(int line) {
    Matcher source = HELM_SOURCE.matcher(text);
    return new Place(file, line, source.lookingAt() ? source.group(1) : "");
  }

  /// Returns the syntax tree; empty for JSON that is not YAML.
  Optional<YamlNode> tree() {
    return Objects.requireNonNullElseGet(tree.get(), this::parse).root();
  }

  private Tree parse() {
    Optional<YamlNode> root;
    try {
      root =
          YamlReader.firstDocument(text.getBytes(StandardCharsets.UTF_8)).map(YamlDocument::root);
    } catch (MalformedException notYaml) {
      root = Optional.empty();
    }
    Tree parsed = new Tree(root);
    tree = new SoftReference<>(parsed);
    return parsed;
  }
}
