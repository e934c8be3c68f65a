package io.binnacle.compatibility.differential;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/// Reads and builds Gson's trees. The test does not share a parser with the server that it judges.
final class Json {
  static final Gson GSON = new GsonBuilder().serializeNulls().disableHtmlEscaping().create();

  private Json() {}

  /// Returns the value at a path of member names and list indexes, or JSON's null.
  static JsonElement at(JsonElement value, List<String> path) {
    JsonElement found = value;
    for (String step : path) {
      found =
          switch (found) {
            case JsonObject object when object.has(step) -> object.get(step);
            case JsonArray list when isIndex(step, list.size()) -> list.get(Integer.parseInt(step));
            default -> JsonNull.INSTANCE;
          };
    }
    return found;
  }

  static JsonElement at(JsonElement value, String... path) {
    return at(value, List.of(path));
  }

  static boolean isIndex(String step, int size) {
    return step.matches("\\d{1,4}") && Integer.parseInt(step) < size;
  }

  /// Returns the scalar at a path as text, or an empty string.
  static String text(JsonElement value, String... path) {
    JsonElement found = at(value, path);
    return found.isJsonPrimitive() ? found.getAsString() : "";
  }

  static List<JsonElement> items(JsonElement value, String... path) {
    return at(value, path) instanceof JsonArray list ? list.asList() : List.of();
  }

  static List<String> texts(JsonElement value, String... path) {
    return items(value, path).stream().map(JsonElement::getAsString).toList();
  }

  /// Returns the sorted member names of the object at a path.
  static List<String> names(JsonElement value, String... path) {
    return at(value, path) instanceof JsonObject object
        ? object.keySet().stream().sorted().toList()
        : List.of();
  }

  /// Returns an object from alternating names and values.
  static JsonObject object(Object... members) {
    JsonObject object = new JsonObject();
    for (int i = 0; i < members.length; i += 2) {
      object.add((String) members[i], of(members[i + 1]));
    }
    return object;
  }

  static JsonElement of(Object value) {
    return value instanceof JsonElement tree ? tree.deepCopy() : GSON.toJsonTree(value);
  }

  /// Parses JSON, in which names need no quotes and strings can have single ones.
  static JsonElement parse(String text) {
    return JsonParser.parseString(text);
  }

  /// Reads a YAML file among the resources of this package.
  static JsonElement resource(String name) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    try (InputStream in = Objects.requireNonNull(Json.class.getResourceAsStream(name), name)) {
      return of(new Yaml(options).<Object>load(in));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
