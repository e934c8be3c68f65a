package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// Steps on one object, and what was observed after each of them on kube-apiserver.
///
/// @param name the kind and the seed
record Sequence(String name, Target target, List<Step> steps, List<JsonElement> expected) {
  /// The object that a sequence is about.
  ///
  /// @param name empty if the kind is not stored
  record Target(String collection, String name) {
    String path() {
      return collection + "/" + name;
    }

    String resource() {
      return collection.substring(collection.lastIndexOf('/') + 1);
    }

    boolean isNamespaced() {
      return collection.contains("/namespaces/$name/");
    }

    boolean isCustomResource() {
      return collection.startsWith("/apis/$name.");
    }
  }

  Sequence upTo(int step) {
    return new Sequence(name, target, steps.subList(0, step + 1), expected.subList(0, step + 1));
  }

  /// Reads compressed lines of JSON. Such files can be concatenated.
  static List<Sequence> read(InputStream file) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(new GZIPInputStream(file), StandardCharsets.UTF_8))) {
      return lines.lines().map(line -> Json.GSON.fromJson(line, Sequence.class)).toList();
    }
  }

  static void write(List<Sequence> sequences, Path file) throws IOException {
    try (Writer out =
        new OutputStreamWriter(
            new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8)) {
      for (Sequence sequence : sequences) {
        out.write(Json.GSON.toJson(sequence) + "\n");
      }
    }
  }
}
