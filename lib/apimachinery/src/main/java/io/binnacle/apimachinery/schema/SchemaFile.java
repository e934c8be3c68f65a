package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.schema.ListSchema.ListType;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads schemas in the format of the table of API facts, which this module's README describes.
public final class SchemaFile {
  private final Map<String, StructSchema> structs = new HashMap<>();

  private final Predicate<String> applies;
  private final boolean namesEmbeddedStructs;

  private SchemaFile(Predicate<String> applies, boolean namesEmbeddedStructs) {
    this.applies = applies;
    this.namesEmbeddedStructs = namesEmbeddedStructs;
  }

  public static SchemaSet parse(String text) {
    return parse(text, _ -> true, /* namesEmbeddedStructs= */ true);
  }

  /// Finds the structs. The lines of their fields are read when these are first needed.
  ///
  /// @param applies selects the lines of structs and fields
  /// @param namesEmbeddedStructs whether the paths in decoding errors include embedded Go structs
  public static SchemaSet parse(
      String text, Predicate<String> applies, boolean namesEmbeddedStructs) {
    SchemaFile file = new SchemaFile(applies, namesEmbeddedStructs);
    int start = text.startsWith("#") ? text.indexOf("\nT ") + 1 : 0;
    while (start < text.length()) {
      int next = text.indexOf("\nT ", start);
      int end = next < 0 ? text.length() : next + 1;
      file.addStruct(text.substring(start, end));
      start = end;
    }
    return new SchemaSet(file.structs);
  }

  /// @param lines the line that begins the struct, and those of its fields
  private void addStruct(String lines) {
    int newline = lines.indexOf('\n');
    String first = (newline < 0 ? lines : lines.substring(0, newline)).strip();
    if (!applies.test(first)) {
      return;
    }
    String[] head = first.split(" ", -1);
    boolean isAtomic = Arrays.asList(head).contains("atomic");
    structs.put(head[1], new StructSchema(head[1], isAtomic, () -> fields(lines)));
  }

  private List<Field> fields(String lines) {
    return lines
        .lines()
        .skip(1)
        .filter(line -> !line.isEmpty() && applies.test(line))
        .map(this::field)
        .toList();
  }

  private StructSchema struct(String name) {
    StructSchema struct = structs.get(name);
    if (struct == null) {
      throw new IllegalArgumentException(
          "the schema file names " + name + " and does not define it");
    }
    return struct;
  }

  private Field field(String line) {
    String[] parts = line.split("\t", -1);
    Facts facts = new Facts(Arrays.asList(parts).subList(3, parts.length));
    return new Field(
        parts[0].intern(),
        type(parts[1], facts),
        numbers(parts[2]),
        facts.presence(),
        facts.has("!"),
        facts.list("ps="),
        facts.text("pk="),
        facts.list("en="),
        facts.has("gr"),
        facts.value("de="),
        namesEmbeddedStructs ? facts.text("em=") : "");
  }

  private static List<Integer> numbers(String path) {
    List<Integer> numbers = new ArrayList<>();
    for (String number : path.split("\\.", -1)) {
      numbers.add(Integer.valueOf(number));
    }
    return numbers;
  }

  private Schema type(String text, Facts facts) {
    if (text.startsWith("[]")) {
      return new ListSchema(
          type(text.substring(2), Facts.NONE), facts.listType(), facts.list("lk="));
    }
    if (text.startsWith("{}")) {
      return new MapSchema(type(text.substring(2), Facts.NONE), facts.has("mt"));
    }
    return switch (text.charAt(0)) {
      case '=' -> struct(text.substring(1));
      case '*' -> new AnySchema(/* objectOnly= */ false);
      case '+' -> new AnySchema(/* objectOnly= */ true);
      default -> new ScalarSchema(ScalarType.ofLetter(text.charAt(0)));
    };
  }

  /// The facts at the end of a field's line.
  private record Facts(List<String> words) {
    static final Facts NONE = new Facts(List.of());

    boolean has(String word) {
      return words.contains(word);
    }

    JsonPresence presence() {
      if (has("p")) {
        return JsonPresence.OPTIONAL;
      }
      if (has("n")) {
        return JsonPresence.NULLABLE;
      }
      return has("a") ? JsonPresence.ALWAYS : JsonPresence.OMIT_EMPTY;
    }

    Optional<String> find(String prefix) {
      // No stream: this runs hundreds of times at each start, before the JVM has compiled it.
      for (String word : words) {
        if (word.startsWith(prefix)) {
          return Optional.of(word.substring(prefix.length()));
        }
      }
      return Optional.empty();
    }

    String text(String prefix) {
      return find(prefix).orElse("");
    }

    List<String> list(String prefix) {
      return find(prefix).map(all -> List.of(all.split(",", -1))).orElse(List.of());
    }

    ListType listType() {
      return switch (text("lt=")) {
        case "" -> ListType.UNSPECIFIED;
        case "atomic" -> ListType.ATOMIC;
        case "set" -> ListType.SET;
        case "map" -> ListType.MAP;
        default -> throw new IllegalArgumentException("list type " + text("lt="));
      };
    }

    Optional<Value> value(String prefix) {
      return find(prefix).map(Facts::parseDefault);
    }

    /// Parses a default as the API's comments write it: a quoted string, a number, a boolean, or an
    /// object with at most one member.
    private static Value parseDefault(String text) {
      return switch (text) {
        case "true" -> BoolValue.TRUE;
        case "false" -> BoolValue.FALSE;
        case "{}" -> ObjectValue.empty();
        case String _ when text.startsWith("{\"") -> {
          int colon = text.indexOf(':');
          yield ObjectValue.of(
              text.substring(2, colon - 1),
              parseDefault(text.substring(colon + 1, text.length() - 1).strip()));
        }
        case String _ when text.startsWith("\"") ->
            new TextValue(text.substring(1, text.length() - 1));
        default -> NumberValue.of(Long.parseLong(text));
      };
    }
  }
}
