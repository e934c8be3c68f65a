import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Writes the descriptions that OpenAPI publishes for the types and fields in the table of API
/// facts. Each line is `type[.field]<TAB>text`, with line breaks escaped.
///
/// The texts come from the official Java client: from the comments in the sources of its protobuf
/// classes, and from its model classes. Each has lost some of the original's line breaks.
///
/// Arguments: the table, the protobuf sources jar, `paragraphs.txt`, the lines for what is newer
/// than the client, the output file.
class DescriptionGenerator {
  /// The types that the table writes as a letter, and whose descriptions OpenAPI publishes.
  private static final List<String> SCALAR_TYPES =
      Stream.of(
              "apimachinery.pkg.apis.meta.v1.Time",
              "apimachinery.pkg.apis.meta.v1.MicroTime",
              "apimachinery.pkg.apis.meta.v1.Duration",
              "apimachinery.pkg.apis.meta.v1.FieldsV1",
              "apimachinery.pkg.util.intstr.IntOrString",
              "apimachinery.pkg.runtime.RawExtension",
              "apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON",
              "apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray",
              "apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool",
              "apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray")
          .map(name -> "io.k8s." + name)
          .toList();

  /// For fields of these types, a model describes the type instead of the field.
  private static final Set<String> TYPES_WITH_OWN_TEXT = Set.of("Q", "I", "*");

  private final ProtoComments comments;

  /// The numbers of the words that begin a paragraph, by type or field.
  private final Map<String, List<String>> paragraphs = new HashMap<>();

  private final StringBuilder descriptions = new StringBuilder();

  DescriptionGenerator(ProtoComments comments, Path paragraphsFile) throws IOException {
    this.comments = comments;
    for (String line : lines(paragraphsFile)) {
      String[] parts = line.split(" ", 2);
      paragraphs.put("io.k8s." + parts[0], List.of(parts[1].split(",", -1)));
    }
  }

  public static void main(String[] arguments) throws IOException {
    var generator =
        new DescriptionGenerator(new ProtoComments(Path.of(arguments[1])), Path.of(arguments[2]));
    for (String struct : String.join("\n", lines(Path.of(arguments[0]))).split("\n(?=T )", -1)) {
      // OpenAPI does not publish the types of discovery.
      if (!struct.startsWith("T io.k8s.api.apidiscovery.")) {
        generator.describeStruct(struct.lines().toList());
      }
    }
    for (String type : SCALAR_TYPES) {
      generator.describe(type, "", generator.comments.ofType(type));
    }
    for (String line : lines(Path.of(arguments[3]))) {
      generator.descriptions.append(line).append('\n');
    }
    Path output = Path.of(arguments[4]);
    Files.createDirectories(output.getParent());
    Files.writeString(output, generator.descriptions);
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")).toList();
  }

  private void describeStruct(List<String> lines) {
    String type = lines.getFirst().split(" ", -1)[1];
    Optional<ApiModel> model = ApiModel.find(TypeName.parse(type));
    describe(type, model.map(ApiModel::description).orElse(""), comments.ofType(type));
    for (String line : lines.subList(1, lines.size())) {
      String[] words = line.split("\t", -1);
      String field = words[0];
      describe(
          type + "." + field,
          TYPES_WITH_OWN_TEXT.contains(words[1])
              ? ""
              : model.map(found -> found.description(field)).orElse(""),
          comments.ofField(declaringType(type, words), field));
    }
  }

  /// The comment of a field stands in the innermost embedded struct, which is in the same package.
  private static String declaringType(String owner, String[] words) {
    return Stream.of(words)
        .filter(word -> word.startsWith("em="))
        .map(word -> owner.replaceFirst("\\w+$", word.replaceFirst(".*[=.]", "")))
        .findFirst()
        .orElse(owner);
  }

  private void describe(String subject, String fromModel, ProtoComments.Comment comment) {
    String text = withParagraphs(subject, comment.description(fromModel));
    if (!text.isEmpty()) {
      descriptions
          .append(subject)
          .append('\t')
          .append(text.replace("\\", "\\\\").replace("\n", "\\n").replace("\t", "\\t"))
          .append('\n');
    }
  }

  private String withParagraphs(String subject, String text) {
    List<String> starts = paragraphs.get(subject);
    if (starts == null) {
      return text;
    }
    String[] words = text.strip().split("\\s+");
    StringBuilder result = new StringBuilder(words[0]);
    for (int i = 1; i < words.length; i++) {
      result.append(starts.contains(Integer.toString(i)) ? "\n\n" : " ").append(words[i]);
    }
    return result.toString();
  }
}
