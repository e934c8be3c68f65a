package io.binnacle.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.server.Node.Answer;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The page `/binnacle/ui`, as far as it can be tested without a browser.
class PageTest {
  /// A type of the script's comments: `@typedef {{name: type, optional?: type}} Name`.
  private static final Pattern TYPE = Pattern.compile("@typedef \\{\\{([^{}]*)}} (\\w+)");

  private static final Pattern MEMBER = Pattern.compile("(\\w+)(\\??): (\\w+)(\\[])?");
  private static final Pattern LINK = Pattern.compile("(?:href|src)=\"(ui/[^\"]*)\"");

  private static final SharedStore STORE = new SharedStore();
  @TempDir private static Path scratch;
  private static Node node;

  @BeforeAll
  static void start() throws Exception {
    node = new Node("a", STORE, scratch).ready();
  }

  @AfterAll
  static void stop() {
    node.close();
    STORE.close();
  }

  @ParameterizedTest
  @CsvSource({
    "/binnacle/ui, text/html",
    "/binnacle/ui/page.css, text/css",
    "/binnacle/ui/page.js, text/javascript"
  })
  void itsFilesRunNothingFromElsewhere(String path, String type) {
    Answer answer = node.get(path);
    assertThat(answer.code()).isEqualTo(200);
    assertThat(answer.header("Content-Type")).isEqualTo(type + "; charset=utf-8");
    assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(answer.header("Content-Security-Policy"))
        .startsWith("default-src 'none'; script-src 'self'; style-src 'self';")
        .doesNotContain("unsafe");
    assertThat(node.send("POST " + path, "").code()).isEqualTo(405);
  }

  @Test
  void itsLinksWorkBehindAnyProxy() {
    List<String> links =
        LINK.matcher(node.get("/binnacle/ui").text()).results().map(link -> link.group(1)).toList();
    assertThat(links).hasSize(2).allSatisfy(link -> found("/binnacle/" + link));
    assertThat(node.get("/binnacle/ui/").header("Location")).isEqualTo("../ui");
    assertThat(node.get("/binnacle/ui/other").code()).isEqualTo(404);
  }

  private static void found(String path) {
    assertThat(node.get(path).code()).as(path).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ui", "ui/", "ui/page.css", "ui/page.js", "status", "load", "objects", "none"})
  void whoHasNoRightSeesNothing(String path) {
    Answer answer = node.ask("/binnacle/" + path);
    assertThat(answer.code()).isEqualTo(403);
    assertThat(answer.body().text("message").orElse(""))
        .contains("cannot get path \"/binnacle/" + path + "\"");
  }

  @Test
  void everyFigureThatTheScriptReadsIsThere() {
    node.send(
        "POST /api/v1/namespaces/default/events",
        """
        {"metadata": {"name": "e"}, "involvedObject": {"namespace": "default"}, "type": "Normal"}
        """);
    Map<String, String> types =
        TYPE.matcher(node.get("/binnacle/ui/page.js").text().replace("\n *", ""))
            .results()
            .collect(Collectors.toMap(type -> type.group(2), type -> type.group(1)));
    ObjectValue status = node.get("/binnacle/status").body();
    assertThat(status.has("members")).isTrue();
    check(types, "Status", status, "status");
    check(types, "Load", node.get("/binnacle/load").body(), "load");
    check(types, "Objects", node.get("/binnacle/objects").body(), "objects");
    ObjectValue events = node.get("/api/v1/events").body();
    check(types, "ClusterEvent", (ObjectValue) events.items("items").getFirst(), "event");
  }

  /// Checks a value against a type of the script.
  private static void check(Map<String, String> types, String type, Value value, String path) {
    switch (type) {
      case "string" -> assertThat(value).as(path).isInstanceOf(TextValue.class);
      case "number" -> assertThat(value).as(path).isInstanceOf(NumberValue.class);
      case "boolean" -> assertThat(value).as(path).isInstanceOf(BoolValue.class);
      default ->
          MEMBER
              .matcher(Objects.requireNonNull(types.get(type), type))
              .results()
              .forEach(member -> checkMember(types, member, (ObjectValue) value, path));
    }
  }

  private static void checkMember(
      Map<String, String> types, MatchResult member, ObjectValue object, String parent) {
    String name = member.group(1);
    String path = parent + "." + name;
    boolean isOptional = !member.group(2).isEmpty();
    boolean isList = member.group(4) != null;
    Value value = object.get(name).orElse(NullValue.NULL);
    if (value == NullValue.NULL) {
      assertThat(isOptional).as(path + " may be missing").isTrue();
      return;
    }
    List<Value> values = isList ? object.items(name) : List.of(value);
    assertThat(values).as(path).isNotEmpty();
    values.forEach(one -> check(types, member.group(3), one, path));
  }

  @Test
  void objectsAndRequestsAreCounted() {
    long objects = figure("objects", "resources", "secrets", "objects");
    long refused = figure("load", "requests", "secrets", "clientErrors");
    node.send("POST /api/v1/namespaces/default/secrets", "{\"metadata\": {\"name\": \"one\"}}");
    node.get("/api/v1/namespaces/default/secrets/none");
    assertThat(figure("objects", "resources", "secrets", "objects")).isEqualTo(objects + 1);
    assertThat(figure("load", "requests", "secrets", "clientErrors")).isEqualTo(refused + 1);
    assertThat(node.get("/metrics").text())
        .contains("apiserver_resource_objects{group=\"\",resource=\"secrets\"} " + (objects + 1));
  }

  /// Adds up a figure of a resource in a list.
  private static long figure(String path, String list, String resource, String name) {
    return node.get("/binnacle/" + path).body().items(list).stream()
        .map(ObjectValue.class::cast)
        .filter(row -> row.text("resource").orElseThrow().equals(resource))
        .mapToLong(row -> row.integer(name).orElseThrow())
        .sum();
  }
}
