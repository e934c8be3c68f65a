package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.yaml.Yaml;
import io.binnacle.apimachinery.yaml.YamlDocument;
import io.binnacle.apimachinery.yaml.YamlNode;
import io.binnacle.apimachinery.yaml.YamlSyntaxException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// Reads the first YAML document of a text as `sigs.k8s.io/yaml` converts it to JSON: fields sorted
/// by name, booleans as in YAML 1.1. Thread-safe.
public final class YamlReader {
  /// Documents with more levels are read on a thread with a large stack. Real objects have about
  /// twenty.
  private static final int MAX_DEPTH_ON_REQUEST_THREAD = 100;

  private YamlReader() {}

  /// @throws MalformedException if the text does not begin with a YAML document
  public static ParsedDocument parse(String yaml) throws MalformedException {
    return parse(yaml.getBytes(StandardCharsets.UTF_8));
  }

  /// @param yaml in UTF-8, or in UTF-16 with its byte-order mark
  /// @throws MalformedException if the text does not begin with a YAML document
  public static ParsedDocument parse(byte[] yaml) throws MalformedException {
    return toParsedDocument(firstDocument(yaml));
  }

  /// Reads a configuration file, which must have a single document.
  public static ParsedDocument parseFile(byte[] yaml) throws MalformedException {
    return toParsedDocument(tree(Yaml::onlyDocument, yaml, error -> hint(error, yaml)));
  }

  /// Like [#parseFile], for a file that [YamlWriter#rewrite] will replace: numbers keep their
  /// digits, even those that a float cannot hold.
  public static ParsedDocument parseFileForRewrite(byte[] yaml) throws MalformedException {
    return toParsedDocument(
        tree(Yaml::onlyDocument, yaml, error -> hint(error, yaml)),
        YamlScalarResolver::resolveKeepingDigits);
  }

  /// Reads the first document of a configuration file, and ignores the others.
  public static ParsedDocument parseFirstOfFile(byte[] yaml) throws MalformedException {
    return toParsedDocument(tree(Yaml::firstDocument, yaml, error -> hint(error, yaml)));
  }

  /// Returns the nodes of the first document, which know their lines; empty if there is none.
  public static Optional<YamlDocument> firstDocument(byte[] yaml) throws MalformedException {
    return tree(Yaml::firstDocument, yaml, _ -> "");
  }

  private interface Syntax {
    Optional<YamlDocument> parse(byte[] yaml, int maxDepth) throws YamlSyntaxException;
  }

  /// Parses a text, and once more with a large stack if it turns out to be deep.
  ///
  /// @param hint returns what to add to the message of an error
  private static Optional<YamlDocument> tree(
      Syntax syntax, byte[] yaml, Function<YamlSyntaxException, String> hint)
      throws MalformedException {
    try {
      return syntax.parse(yaml, MAX_DEPTH_ON_REQUEST_THREAD);
    } catch (YamlSyntaxException e) {
      if (e.reason() != YamlSyntaxException.Reason.TOO_DEEP) {
        throw new MalformedException(e.getMessage() + hint.apply(e));
      }
    }
    return LargeStackThread.call(
        () -> {
          try {
            return syntax.parse(yaml, JsonReader.MAX_DEPTH);
          } catch (YamlSyntaxException e) {
            throw new MalformedException(e.getMessage() + hint.apply(e));
          }
        });
  }

  private static String hint(YamlSyntaxException error, byte[] yaml) {
    return error.reason() == YamlSyntaxException.Reason.NOT_UTF_8
        ? "; the file is not UTF-8 text, so save it as UTF-8"
        : CopyPasteArtifacts.findLeftover(yaml, error.line()).map(found -> "; " + found).orElse("");
  }

  private static ParsedDocument toParsedDocument(Optional<YamlDocument> document)
      throws MalformedException {
    return toParsedDocument(document, YamlScalarResolver::resolve);
  }

  private interface Scalars {
    Value resolve(YamlNode.Scalar scalar) throws MalformedException;
  }

  private static ParsedDocument toParsedDocument(Optional<YamlDocument> document, Scalars scalars)
      throws MalformedException {
    DocumentReader reader =
        new DocumentReader(
            scalars,
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new YamlAliasLimit(),
            new PathBudget());
    Value value = document.isEmpty() ? NullValue.NULL : readValue(document.get(), reader);
    if (!reader.nullKeyValues().isEmpty()) {
      throw new MalformedException(
          "unsupported map key of type: %!s(<nil>), key: <nil>, value: "
              + YamlScalarResolver.goSyntax(reader.nullKeyValues().getFirst()));
    }
    return new ParsedDocument(value, reader.duplicates(), reader.strictErrors());
  }

  private static Value readValue(YamlDocument document, DocumentReader reader)
      throws MalformedException {
    // Expanded aliases can be far deeper than the text.
    return document.hasAliases() || document.depth() > MAX_DEPTH_ON_REQUEST_THREAD
        ? LargeStackThread.call(() -> reader.readValue(document.root(), new YamlPath.Root(), 0))
        : reader.readValue(document.root(), new YamlPath.Root(), 0);
  }

  /// @param duplicates the paths of duplicate keys
  /// @param errors the errors of Go's strict decoder for duplicate keys, and for keys that a merge
  ///   (`<<`) had already set
  /// @param nullKeyValues the values of null keys, which YAML allows and JSON does not
  /// @param aliasLimit limits the expansion of aliases
  private record DocumentReader(
      Scalars scalars,
      List<String> duplicates,
      List<String> errors,
      List<Value> nullKeyValues,
      YamlAliasLimit aliasLimit,
      PathBudget paths) {
    Value readValue(YamlNode node, YamlPath path, int depth) throws MalformedException {
      if (depth > JsonReader.MAX_DEPTH) {
        throw new MalformedException(JsonReader.TOO_DEEP);
      }
      aliasLimit.count();
      if (node instanceof YamlNode.Mapping mapping) {
        Map<String, Value> members = new TreeMap<>(GoStrings::compare);
        readMembers(mapping, members, path, depth);
        return toObject(members);
      }
      if (node instanceof YamlNode.Sequence sequence) {
        List<Value> items = new ArrayList<>();
        for (int i = 0; i < sequence.items().size(); i++) {
          items.add(readValue(sequence.items().get(i), new YamlPath.Item(path, i), depth + 1));
        }
        return new ListValue(items);
      }
      if (node instanceof YamlNode.Scalar scalar) {
        aliasLimit.countText(scalar.text());
        return scalars.resolve(scalar);
      }
      return readAlias((YamlNode.Alias) node, path, depth);
    }

    private Value readAlias(YamlNode.Alias alias, YamlPath path, int depth)
        throws MalformedException {
      aliasLimit.follow(alias);
      Value value = readValue(alias.target(), path, depth);
      aliasLimit.leave(alias);
      return value;
    }

    private static Value toObject(Map<String, Value> members) {
      ObjectValue.Builder object = ObjectValue.builder(members.size());
      members.forEach(object::append);
      return object.build();
    }

    /// Returns all errors as one, as Go's strict decoder does.
    List<String> strictErrors() {
      return errors.isEmpty()
          ? List.of()
          : List.of("yaml: unmarshal errors:\n  " + String.join("\n  ", errors));
    }

    /// Adds the keys and values of a mapping to `members`. Of equal keys the last one wins, whether
    /// it is written in the mapping or merged (`<<`).
    private void readMembers(
        YamlNode.Mapping mapping, Map<String, Value> members, YamlPath path, int depth)
        throws MalformedException {
      Set<String> written = new HashSet<>();
      for (int i = 0; i < mapping.members().size(); i++) {
        YamlNode.Member member = mapping.members().get(i);
        if (YamlScalarResolver.isMergeKey(member.key())) {
          merge(member.value(), members, path, depth);
        } else {
          Value key = readValue(member.key(), path, depth + 1);
          YamlPath memberPath = new YamlPath.Member(path, YamlScalarResolver.fieldName(key));
          Value value = readValue(member.value(), memberPath, depth + 1);
          put(members, written, key, value, memberPath, member.value().line());
        }
      }
    }

    private void put(
        Map<String, Value> members,
        Set<String> written,
        Value key,
        Value value,
        YamlPath path,
        int line)
        throws MalformedException {
      String name = YamlScalarResolver.fieldName(key);
      if (key == NullValue.NULL) {
        nullKeyValues.add(value);
      }
      if (!written.add(name) && paths.isLeft()) {
        duplicates.add(paths.spend(path.text()));
      }
      if (members.put(name, value) != null) {
        String printedKey = key instanceof TextValue ? FieldError.quote(name) : name;
        errors.add("line " + (line + 1) + ": key " + printedKey + " already set in map");
      }
    }

    private void merge(YamlNode merged, Map<String, Value> members, YamlPath path, int depth)
        throws MalformedException {
      if (merged instanceof YamlNode.Sequence sequence) {
        // The first merged mapping takes precedence, so it is merged last.
        for (YamlNode item : sequence.items().reversed()) {
          mergeMapping(item, members, path, depth);
        }
      } else {
        mergeMapping(merged, members, path, depth);
      }
    }

    private void mergeMapping(YamlNode node, Map<String, Value> members, YamlPath path, int depth)
        throws MalformedException {
      YamlNode.Mapping mapping =
          switch (node) {
            case YamlNode.Mapping direct -> direct;
            case YamlNode.Alias(String _, YamlNode.Mapping aliased, int _) -> aliased;
            default ->
                throw new MalformedException(
                    "yaml: map merge requires map or sequence of maps as the value");
          };
      aliasLimit.count();
      if (node instanceof YamlNode.Alias alias) {
        aliasLimit.follow(alias);
        // The alias and its target are two nodes.
        aliasLimit.count();
        readMembers(mapping, members, path, depth);
        aliasLimit.leave(alias);
      } else {
        readMembers(mapping, members, path, depth);
      }
    }
  }
}
