package io.binnacle.discovery;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.jar.JarResource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The descriptions of types and fields for OpenAPI, from a file that the build generates. Together
/// they take much memory, so they are loaded for each document and not kept. Immutable.
final class SchemaDescriptions {
  private final Map<String, String> texts;

  private SchemaDescriptions(Map<String, String> texts) {
    this.texts = texts;
  }

  static SchemaDescriptions load() {
    return load(_ -> true);
  }

  /// Returns the descriptions of the types and fields whose names match.
  static SchemaDescriptions load(Predicate<String> nameFilter) {
    Map<String, String> texts = new HashMap<>();
    InputStream stream = JarResource.open(BuiltInSchemas.class, "descriptions.txt");
    try (BufferedReader reader =
        new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        int tab = line.indexOf('\t');
        String name = line.substring(0, tab);
        if (nameFilter.test(name)) {
          texts.put(name, line.substring(tab + 1).translateEscapes());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new SchemaDescriptions(texts);
  }

  Optional<String> find(String name) {
    return Optional.ofNullable(texts.get(name));
  }
}
