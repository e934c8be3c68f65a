package io.binnacle.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.server.MemberServer.Answer;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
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

/// The dashboard, as far as it can be tested without a browser.
class DashboardTest {
  /// A type of the script's comments: `@typedef {{name: type, optional?: type}} Name`.
  private static final Pattern TYPE = Pattern.compile("@typedef \\{\\{([^{}]*)}} (\\w+)");

  private static final Pattern MEMBER = Pattern.compile("(\\w+)(\\??): (\\w+)(\\[])?");
  private static final Pattern LINK = Pattern.compile("\"(?:\\./)?(ui/[^\"]*)\"");

  private static final SharedStore STORE = new SharedStore();
  @TempDir private static Path scratch;
  private static MemberServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new MemberServer("a", STORE, scratch).ready();
  }

  @AfterAll
  static void stop() {
    server.close();
    STORE.close();
  }

  @ParameterizedTest
  @CsvSource({
    "/binnacle/ui, text/html",
    "/binnacle/ui/page.css, text/css",
    "/binnacle/ui/page.js, text/javascript"
  })
  void itsFilesRunNothingFromElsewhere(String path, String type) {
    Answer answer = server.get(path);
    assertThat(answer.code()).isEqualTo(200);
    assertThat(answer.header("Content-Type")).isEqualTo(type + "; charset=utf-8");
    assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(answer.header("Content-Security-Policy"))
        .startsWith("default-src 'none'; style-src 'self';")
        .contains("script-src 'self' 'sha256-")
        .doesNotContain("unsafe");
    assertThat(server.send("POST " + path, "").code()).isEqualTo(405);
  }

  @Test
  void itsLinksWorkBehindAnyProxy() {
    List<String> links =
        LINK.matcher(server.get("/binnacle/ui").text())
            .results()
            .map(link -> link.group(1))
            .toList();
    assertThat(links).contains("ui/page.js").allSatisfy(link -> found("/binnacle/" + link));
    assertThat(server.get("/binnacle/ui/").header("Location")).isEqualTo("../ui");
    assertThat(server.get("/binnacle/ui/other").code()).isEqualTo(404);
  }

  /// Some versions of Preact also render `{"constructor": null, "type": "a"}` as an element.
  @Test
  void preactRendersOnlyItsOwnElements() {
    assertThat(server.get("/binnacle/ui/lib/preact.js").text())
        .containsPattern("if\\(void 0!==\\w+\\.constructor\\)return null");
  }

  private static void found(String path) {
    assertThat(server.get(path).code()).as(path).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ui",
        "ui/",
        "ui/page.css",
        "ui/api/problems",
        "status",
        "load",
        "objects",
        "none"
      })
  void anonymousUsersSeeNothing(String path) {
    Answer answer = server.ask("/binnacle/" + path);
    assertThat(answer.code()).isEqualTo(403);
    assertThat(answer.body().text("message").orElse(""))
        .contains("cannot get path \"/binnacle/" + path + "\"");
  }

  @Test
  void everyFieldThatTheScriptsReadIsThere() {
    String pod = "/api/v1/namespaces/default/pods/p";
    server.send(
        "POST /api/v1/namespaces/default/pods",
        """
        {"metadata": {"name": "p"},
         "spec": {"nodeName": "n", "containers": [{"name": "c", "image": "i"}]}}
        """);
    server.merge(pod, "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}");
    Map<String, String> types =
        TYPE.matcher(server.get("/binnacle/ui/core/types.js").text().replace("\n *", ""))
            .results()
            .collect(Collectors.toMap(type -> type.group(2), type -> type.group(1)));
    String query = "?resource=pods&namespace=default&name=p";
    Map<String, String> paths = new HashMap<>();
    for (String type : List.of("Status", "Load", "Objects", "Controllers", "Plugins")) {
      paths.put(type, "/binnacle/" + type.toLowerCase(Locale.ROOT));
    }
    for (String type : List.of("Namespaces", "Problems", "Graph", "Chain")) {
      paths.put(type, "/binnacle/ui/api/" + type.toLowerCase(Locale.ROOT) + query);
    }
    paths.put("Identity", "/binnacle/ui/api/identity");
    paths.put("Search", "/binnacle/ui/api/search?text=p");
    paths.put("PodReport", "/binnacle/ui/api/pods" + query);
    paths.put("Remaining", "/binnacle/ui/api/remaining" + query);
    paths.put("Diagnosis", "/binnacle/doctor");
    paths.put("History", pod + "?binnacleView=history");
    paths.put("List", "/api/v1/pods?binnacleView=list");
    paths.put("Details", pod + "?binnacleView=details");
    paths.forEach(
        (type, path) -> check(types, type, server.getAs(path, "application/json").body(), path));
  }

  @Test
  void aNamespaceThatDoesNotExistIsNotFreeOfProblems() {
    Answer answer = server.get("/binnacle/ui/api/problems?namespace=typo");
    assertThat(answer.code()).isEqualTo(404);
    assertThat(answer.body().text("message")).contains("namespaces \"typo\" not found");
  }

  @Test
  void aChainReadsEachRevisionOnce() {
    String maps = "/api/v1/namespaces/default/configmaps";
    String chain = "/binnacle/ui/api/chain?resource=configmaps&namespace=default&name=polled";
    ObjectValue created =
        server.send("POST " + maps, "{\"metadata\": {\"name\": \"polled\"}}").body();
    assertThat(server.get(chain).body().items("steps")).hasSize(1);
    server.merge(maps + "/polled", "{\"data\": {\"a\": \"b\"}}");
    assertThat(server.get(chain).body().items("steps")).hasSize(2);
    assertThat(STORE.lastWatchStart)
        .isGreaterThanOrEqualTo(
            Long.parseLong(created.text("metadata", "resourceVersion").orElseThrow()));
  }

  @Test
  void aListCanBeSearchedByName() {
    String path = "/api/v1/namespaces?limit=1&binnacleNameContains=";
    ObjectValue first = server.get(path + "be-").body();
    assertThat(first.objects("items").getFirst().text("metadata", "name"))
        .contains("kube-node-lease");
    assertThat(first.integer("metadata", "remainingItemCount")).isEmpty();
    assertThat(server.get(path + "none").body().items("items")).isEmpty();
  }

  /// Checks a value against a type of the script.
  private static void check(Map<String, String> types, String type, Value value, String path) {
    switch (type) {
      case "string" -> assertThat(value).as(path).isInstanceOf(TextValue.class);
      case "number" -> assertThat(value).as(path).isInstanceOf(NumberValue.class);
      case "boolean" -> assertThat(value).as(path).isInstanceOf(BoolValue.class);
      case "any" -> {}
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
    assertThat(value instanceof ListValue).as(path + " is a list").isEqualTo(isList);
    values.forEach(one -> check(types, member.group(3), one, path));
  }

  @Test
  void objectsAndRequestsAreCounted() {
    long objects = figure("objects", "resources", "secrets", "objects");
    long refused = figure("load", "requests", "secrets", "clientErrors");
    server.send("POST /api/v1/namespaces/default/secrets", "{\"metadata\": {\"name\": \"one\"}}");
    server.get("/api/v1/namespaces/default/secrets/none");
    assertThat(figure("objects", "resources", "secrets", "objects")).isEqualTo(objects + 1);
    assertThat(figure("load", "requests", "secrets", "clientErrors")).isEqualTo(refused + 1);
    assertThat(server.get("/metrics").text())
        .contains("apiserver_resource_objects{group=\"\",resource=\"secrets\"} " + (objects + 1));
  }

  /// Adds up a figure of a resource in a list.
  private static long figure(String path, String list, String resource, String name) {
    return server.get("/binnacle/" + path).body().items(list).stream()
        .map(ObjectValue.class::cast)
        .filter(row -> row.text("resource").orElseThrow().equals(resource))
        .mapToLong(row -> row.integer(name).orElseThrow())
        .sum();
  }
}
