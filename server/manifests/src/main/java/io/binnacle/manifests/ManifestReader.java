package io.binnacle.manifests;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.manifests.ManifestProblem.Place;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the objects in the text of a manifest: YAML documents, JSON values, and Lists of objects.
final class ManifestReader {
  static final String RENDER_WITH_HELM =
      "render it with \"helm template\", and specify a file with the output";

  /// Files that Windows programs write keep their marks when they are concatenated.
  private static final Pattern BYTE_ORDER_MARK = Pattern.compile("(?m)^\\uFEFF");

  /// What `helm template` prints before the objects of a chart from an OCI registry.
  private static final Pattern HELM_PULL =
      Pattern.compile("(?m)^Pulled: \\S++\\s++Digest: sha\\d+:\\p{XDigit}++ *$");

  private static final Pattern LOGS_START =
      Pattern.compile("(?m)^==== START logs for (container \\S++ of pod \\S++ ====)");

  /// A document with one of these keys was meant to be a manifest.
  private static final Pattern MANIFEST_KEY =
      Pattern.compile("(?m)^[\\s{\"']{0,4}(apiVersion|kind|metadata)[\"']?\\s*:");

  private static final Pattern TEMPLATE_ACTION = Pattern.compile("\\{\\{-?\\s*+[.$/a-z]");
  private static final Pattern YAML_SEPARATOR = Pattern.compile("(?m)^---(?=[\\s#]|$)");
  private static final Pattern NO_CONTENT = Pattern.compile("(?m)\\A(\\s|#.*$)*+\\z");
  private static final Pattern LINE_IN_MESSAGE = Pattern.compile("line (\\d{1,9}): ");

  private enum Mode {
    /// As kube-apiserver reads its own files.
    STRICT,
    /// As kubectl reads them, except that no object may be lost.
    CHECKED
  }

  private final String file;
  private final Mode mode;
  private final ManifestProblem.Handler problems;
  private final List<ManifestObject> objects = new ArrayList<>();
  private int syntaxErrors;

  private ManifestReader(String file, Mode mode, ManifestProblem.Handler problems) {
    this.file = file;
    this.mode = mode;
    this.problems = problems;
  }

  /// Returns the objects in the order of the text. Accepts what `kubectl apply` accepts, unless an
  /// object would be lost: by duplicate keys at the top level, which a missing `---` causes, or as
  /// text after the end of a document. Of other duplicate keys, the last one counts.
  ///
  /// @param file the name for messages
  static List<ManifestObject> read(String file, String text, ManifestProblem.Handler problems)
      throws ManifestException {
    // The line breaks stay, for the line numbers.
    String manifests = HELM_PULL.matcher(text).replaceAll(pull -> onlyLineBreaks(pull.group()));
    return new ManifestReader(file, Mode.CHECKED, problems).readAll(withoutLogs(manifests));
  }

  private static String onlyLineBreaks(String text) {
    return text.replaceAll("[^\\r\\n]", "");
  }

  /// Removes the logs that `kubectl cluster-info dump` prints between the lists.
  private static String withoutLogs(String text) {
    StringBuilder kept = new StringBuilder();
    Matcher start = LOGS_START.matcher(text);
    int position = 0;
    while (start.find(position)) {
      // The last line of a log may lack its line break.
      String marker = "==== END logs for " + start.group(1);
      int end = text.indexOf(marker, start.end());
      if (end < 0) {
        break;
      }
      kept.append(text, position, start.start());
      position = end + marker.length();
      kept.append(onlyLineBreaks(text.substring(start.start(), position)));
    }
    return position == 0 ? text : kept.append(text, position, text.length()).toString();
  }

  /// Like [#read], but rejects all duplicate keys, and documents that are `null`.
  static List<ManifestObject> readStrictly(String file, String text) throws ManifestException {
    return new ManifestReader(
            file, Mode.STRICT, ManifestProblem.Handler.failingAtFirstError(_ -> {}))
        .readAll(text);
  }

  private List<ManifestObject> readAll(String text) throws ManifestException {
    int line = 1;
    for (String part : YAML_SEPARATOR.split(BYTE_ORDER_MARK.matcher(text).replaceAll(""), -1)) {
      for (String document : isJson(part) ? JsonStream.split(part) : List.of(part)) {
        if (!NO_CONTENT.matcher(document).find()) {
          if (syntaxErrors == ManifestProblem.MAX_ERRORS) {
            problems.report(
                ManifestProblem.error(
                    new Place(file, line, ""),
                    "too many syntax errors; the rest of the file is not read"));
            return objects;
          }
          try {
            readDocument(new SourceDocument(file, document, line));
          } catch (ManifestException e) {
            if (document.stripLeading().startsWith("[") || !MANIFEST_KEY.matcher(document).find()) {
              problems.reportForeign(e.problem());
            } else {
              problems.report(e.problem());
            }
          }
        }
        line += lineBreaks(document);
      }
    }
    return objects;
  }

  private void readDocument(SourceDocument document) throws ManifestException {
    SourceLocation location = new SourceLocation(document, "");
    ParsedDocument parsed = parse(document);
    List<String> duplicates = parsed.duplicates();
    if (!duplicates.isEmpty()) {
      problems.report(
          ManifestProblem.warning(
              location.of(duplicates.getFirst()),
              "%s is set more than once%s; the last value counts"
                  .formatted(
                      duplicates.getFirst(),
                      duplicates.size() == 1
                          ? ""
                          : " (1 of " + duplicates.size() + " repeated keys)")));
    }
    // Templates print null for an object that is disabled.
    if (parsed.value() != NullValue.NULL || mode == Mode.STRICT) {
      // As kubectl does, send 80.0 as 80.
      add(NumberNormalizer.normalize(parsed.value()), location);
    }
  }

  private static boolean isJson(String text) {
    return text.stripLeading().startsWith("{");
  }

  private ParsedDocument parse(SourceDocument source) throws ManifestException {
    String document = source.text();
    Optional<ParsedDocument> json = isJson(document) ? parseJson(document) : Optional.empty();
    if (json.isPresent()) {
      return json.get();
    }
    try {
      return parseYaml(document);
    } catch (MalformedException e) {
      syntaxErrors++;
      throw syntaxError(source, e);
    }
  }

  /// JSON has escapes that YAML lacks. What is wrong with other text is left to the YAML parser,
  /// whose messages have lines.
  private Optional<ParsedDocument> parseJson(String document) {
    try {
      return Optional.of(JsonReader.parse(document.getBytes(StandardCharsets.UTF_8)))
          .filter(parsed -> rejectedDuplicate(parsed).isEmpty());
    } catch (MalformedException e) {
      return Optional.empty();
    }
  }

  private ParsedDocument parseYaml(String document) throws MalformedException {
    ParsedDocument parsed = YamlReader.parseFile(document.getBytes(StandardCharsets.UTF_8));
    Optional<String> path = rejectedDuplicate(parsed);
    if (path.isEmpty()) {
      return parsed;
    }
    Stream<String> errors = parsed.strictErrors().getFirst().lines().skip(1).map(String::strip);
    if (!isTopLevel(parsed, path.get())) {
      throw new MalformedException(errors.findFirst().orElseThrow());
    }
    String key = "key " + FieldError.quote(path.get());
    throw new MalformedException(
        errors.filter(error -> error.contains(key)).findFirst().orElse(key + " already set in map")
            + "; is a \"---\" missing between two objects?");
  }

  private Optional<String> rejectedDuplicate(ParsedDocument parsed) {
    Optional<String> topLevel =
        parsed.duplicates().stream().filter(path -> isTopLevel(parsed, path)).findFirst();
    return switch (mode) {
      case STRICT -> topLevel.or(() -> parsed.duplicates().stream().findFirst());
      case CHECKED -> topLevel;
    };
  }

  private static boolean isTopLevel(ParsedDocument parsed, String path) {
    return parsed.value() instanceof ObjectValue object && object.has(path);
  }

  /// Parses the document again at its place in the file, so that messages have the file's lines.
  private ManifestException syntaxError(SourceDocument source, MalformedException error) {
    String document = source.text();
    int firstLine = source.firstLine();
    String message = String.valueOf(error.getMessage());
    try {
      parseYaml("\n".repeat(firstLine - 1) + document);
    } catch (MalformedException inPlace) {
      message = String.valueOf(inPlace.getMessage());
    }
    Matcher line = LINE_IN_MESSAGE.matcher(message);
    boolean hasLine = line.find();
    Place place = source.place(hasLine ? Integer.parseInt(line.group(1)) : firstLine);
    Matcher action = TEMPLATE_ACTION.matcher(document);
    if (!action.find()) {
      return new ManifestException(place, message);
    }
    String hint = "; if this is a Helm template, " + RENDER_WITH_HELM;
    // YAML reads an action as a map whose key is a map, and that error has no line.
    return hasLine
        ? new ManifestException(place, message + hint)
        : new ManifestException(
            source.place(firstLine + lineBreaks(document.substring(0, action.start()))),
            "is not valid YAML" + hint);
  }

  private static int lineBreaks(String text) {
    return (int) text.chars().filter(character -> character == '\n').count();
  }

  private void add(Value value, SourceLocation location) throws ManifestException {
    if (value instanceof ListValue array && isArrayOfExported(array, location)) {
      for (Value item : array.items()) {
        add(item, location);
      }
      return;
    }
    if (value instanceof ListValue) {
      throw new ManifestException(
          location.of(""),
          "a document is an array, not a Kubernetes object; write its objects one after another,"
              + " or as the items of a List");
    }
    if (!(value instanceof ObjectValue object)
        || object.text("apiVersion").orElse("").isEmpty()
        || object.text("kind").orElse("").isEmpty()) {
      throw new ManifestException(
          location.of(""),
          "a document is not a Kubernetes object: it has no apiVersion or no kind");
    }
    if (object.text("kind").orElse("").endsWith("List") && object.has("items")) {
      addItems(object, location);
    } else if (!object.text("apiVersion").orElse("").startsWith("kustomize.config.k8s.io/")) {
      objects.add(new ManifestObject(object, location));
    } else {
      throw new ManifestException(
          location.of(""),
          "a kustomization must be in a file of its own that is named kustomization.yaml");
    }
  }

  /// Support bundles have custom resources in plain arrays.
  private static boolean isArrayOfExported(ListValue array, SourceLocation location) {
    return !array.items().isEmpty()
        && array.stream()
            .allMatch(
                item ->
                    item instanceof ObjectValue object
                        && new ManifestObject(object, location).isExported());
  }

  private void addItems(ObjectValue list, SourceLocation location) throws ManifestException {
    Value content = list.get("items").orElseThrow();
    if (!(content instanceof ListValue) && content != NullValue.NULL) {
      throw new ManifestException(location.of("items"), "the items of a List must be a list");
    }
    String kind = list.text("kind").orElseThrow().replaceFirst("List$", "");
    List<Value> items = list.items("items");
    for (int i = 0; i < items.size(); i++) {
      Value item = items.get(i);
      // The API omits the type from the items of a PodList and the like.
      if (item instanceof ObjectValue untyped && !untyped.has("kind") && !kind.isEmpty()) {
        item =
            untyped
                .with("apiVersion", list.get("apiVersion").orElseThrow())
                .with("kind", Value.of(kind));
      }
      try {
        add(item, location.item(i));
      } catch (ManifestException e) {
        problems.report(e.problem());
      }
    }
  }
}
