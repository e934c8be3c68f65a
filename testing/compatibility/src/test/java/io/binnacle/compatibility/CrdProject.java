package io.binnacle.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A project that publishes CustomResourceDefinitions and example objects in a Go module: a row of
/// `definitions.yaml`, which explains its members.
record CrdProject(Map<String, Object> row) {
  /// The examples in the documentation that is generated from protobuf files.
  private static final Pattern CODE =
      Pattern.compile("<pre><code class=\"language-yaml\">(.*?)</code></pre>", Pattern.DOTALL);

  /// A change that makes an object wrong, and what the error message has to say.
  record Change(Map<String, Object> patch, String error) {}

  static List<CrdProject> all(String yaml) {
    return Values.list(Values.load(yaml)).stream()
        .map(row -> new CrdProject(Values.map(row)))
        .toList();
  }

  private String text(String member) {
    return String.valueOf(row.get(member));
  }

  private List<Path> files(String member) throws Exception {
    return row.containsKey(member)
        ? new GoModule(text("module")).files(Pattern.compile(text(member)))
        : List.of();
  }

  /// The files with definitions.
  ///
  /// @param all whether they are all of the project's, not those of the short form
  List<Path> definitions(boolean all) throws Exception {
    Pattern few = Pattern.compile(text("short"));
    return files("definitions").stream()
        .filter(file -> all || few.matcher(file.toString()).matches())
        .toList();
  }

  /// The objects that the project shows its users.
  List<Map<String, Object>> examples() throws Exception {
    return objects("examples");
  }

  /// The objects that the project keeps as wrong ones.
  List<Map<String, Object>> wrongExamples() throws Exception {
    return objects("wrong");
  }

  private List<Map<String, Object>> objects(String member) throws Exception {
    List<Map<String, Object>> objects = new ArrayList<>();
    for (Path file : files(member)) {
      for (String text : texts(file)) {
        objects.addAll(Values.documents(text));
      }
    }
    return objects;
  }

  private static List<String> texts(Path file) throws IOException {
    String text = Files.readString(file);
    return file.toString().endsWith(".html")
        ? CODE.matcher(text).results().map(code -> plain(code.group(1))).toList()
        : List.of(text);
  }

  private static String plain(String html) {
    return html.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&");
  }

  String kind() {
    return text("kind");
  }

  /// The path of a field of that kind.
  String field() {
    return text("field");
  }

  List<Change> changes() {
    return Values.list(row.get("changes")).stream()
        .map(Values::map)
        .map(
            change ->
                new Change(Values.map(change.get("patch")), String.valueOf(change.get("error"))))
        .toList();
  }

  @Override
  public String toString() {
    return text("module");
  }
}
