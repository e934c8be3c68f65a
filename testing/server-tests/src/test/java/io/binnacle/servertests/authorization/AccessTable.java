package io.binnacle.servertests.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// A table of questions about permissions, with kube-apiserver's answers. Its form is explained in
/// the tables' README.md.
record AccessTable(List<Row> rows) {
  private static final int COLUMNS = 5;

  /// A question, and its answer.
  record Row(String subject, String verb, String target, String object, String answer) {
    ObjectValue review() {
      String[] names = subject.split(" \\+", -1);
      List<Value> groups = Arrays.stream(names).skip(1).<Value>map(TextValue::new).toList();
      ObjectValue.Builder spec =
          ObjectValue.builder().put("user", names[0]).put("groups", new ListValue(groups));
      if (target.startsWith("/")) {
        spec.put(
            "nonResourceAttributes",
            ObjectValue.builder().put("verb", verb).put("path", target).build());
      } else {
        spec.put("resourceAttributes", attributes());
      }
      return ObjectValue.of("spec", spec.build());
    }

    private ObjectValue attributes() {
      String[] targetAndSelector = split(target, '?');
      String[] resourceAndSubresource = split(targetAndSelector[0], '/');
      String[] resourceAndGroup = split(resourceAndSubresource[0], '.');
      String[] namespaceAndName = split(object, '/');
      ObjectValue.Builder attributes =
          ObjectValue.builder()
              .put("verb", verb)
              .put("group", resourceAndGroup[1])
              .put("resource", resourceAndGroup[0])
              .put("subresource", resourceAndSubresource[1])
              .put("namespace", namespaceAndName[0])
              .put("name", namespaceAndName[1]);
      if (!targetAndSelector[1].isEmpty()) {
        attributes.put(
            "fieldSelector", ObjectValue.of("rawSelector", Value.of(targetAndSelector[1])));
      }
      return attributes.build();
    }

    /// Returns what comes before the first separator, and what comes after it.
    private static String[] split(String text, char separator) {
      int index = text.indexOf(separator);
      return index < 0
          ? new String[] {text, ""}
          : new String[] {text.substring(0, index), text.substring(index + 1)};
    }
  }

  static String resource(String name) throws IOException {
    try (InputStream in = AccessTable.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  static AccessTable read(String name) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (String line : resource(name + ".txt").lines().toList()) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        String[] columns = line.split(" \\| ", -1);
        assertThat(columns).as(line).hasSize(COLUMNS);
        rows.add(new Row(columns[0], columns[1], columns[2], columns[3], columns[4]));
      }
    }
    return new AccessTable(rows);
  }

  /// Reads a list of objects.
  static List<ObjectValue> objects(String file) throws Exception {
    Value parsed = YamlReader.parseFile(resource(file).getBytes(StandardCharsets.UTF_8)).value();
    List<Value> items =
        parsed instanceof ListValue list ? list.items() : ((ObjectValue) parsed).items("items");
    return items.stream().map(ObjectValue.class::cast).toList();
  }

  /// Creates the objects that the questions are about.
  static void create(ApiClient client, String table) throws Exception {
    for (ObjectValue object : objects(table + ".yaml")) {
      String version = object.text("apiVersion").orElseThrow();
      String plural = object.text("kind").orElseThrow().toLowerCase(Locale.ROOT) + "s";
      String namespace =
          object.text("metadata", "namespace").map(name -> "/namespaces/" + name).orElse("");
      String root = version.contains("/") ? "/apis/" : "/api/";
      ApiResponse response = client.post(root + version + namespace + "/" + plural, object);
      assertThat(response.status()).as(plural + ": " + response).isIn(201, 409);
    }
  }

  /// Returns the rows that a server answers differently, with its answers.
  List<String> differences(ApiClient client) throws Exception {
    List<String> differences = new ArrayList<>();
    for (Row row : rows) {
      ObjectValue status =
          client
              .post("/apis/authorization.k8s.io/v1/subjectaccessreviews", row.review())
              .object()
              .object("status")
              .orElseThrow();
      String reason = status.text("reason").orElse("").replace("\n", "\\n");
      String answer =
          status.flag("allowed")
              ? "yes"
              : (status.flag("denied") ? "denied" : "no") + (reason.isEmpty() ? "" : ": " + reason);
      if (!answer.equals(row.answer())) {
        differences.add(row + " but here: " + answer);
      }
    }
    return differences;
  }
}
