package io.binnacle.customresources;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.discovery.DiscoveryHandler;
import io.binnacle.discovery.OpenApiHandler;
import io.binnacle.discovery.RemoteApis;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.ServedNames;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// What discovery and OpenAPI publish of custom resources.
class CustomOpenApiDocumentsTest {
  private static final String GROUP_VERSION = "tools.example.com/v1";
  private static final LiveCatalog CATALOG = new LiveCatalog(BuiltInApis.catalog());
  private static final OpenApiHandler OPEN_API =
      new OpenApiHandler(CATALOG.get(), CATALOG, () -> RemoteApis.NONE, Clock.systemUTC());
  private static final DiscoveryHandler DISCOVERY =
      new DiscoveryHandler(CATALOG, () -> RemoteApis.NONE, () -> "127.0.0.1:6443");

  private static final ServedNames SERVED = new ServedNames();

  private static void serve(List<CustomResource> resources) {
    CATALOG.replace(SERVED.changeTo(resources, CustomResource::definition));
  }

  private static void serve(ObjectValue... definitions) {
    List<CustomResource> resources = new ArrayList<>();
    for (ObjectValue definition : definitions) {
      CrdVersions versions =
          new CrdVersions(
              KubernetesRelease.DEFAULT.version(),
              CachedCrd.of(definition),
              (objects, apiVersion, deadline) -> objects);
      versions.served().forEach(version -> resources.add(new CustomResource(versions, version)));
    }
    serve(resources);
  }

  private static RawRequest request(String address, Map<String, List<String>> headers) {
    String[] parts = address.split("\\?", 2);
    return new RawRequest(
        "GET",
        parts[0],
        Query.parse(parts.length > 1 ? parts[1] : ""),
        new Headers(headers),
        () -> new byte[0],
        InetAddress.getLoopbackAddress(),
        List.of());
  }

  private static Response openApi(String address, Map<String, List<String>> headers) {
    return OPEN_API.answer(request(address, headers)).orElseThrow();
  }

  private static ObjectValue openApi(String address) {
    return body(openApi(address, Map.of()));
  }

  private static ObjectValue body(Response response) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(((Response.Content) response).body().toArray());
    return JsonReader.readStored(bytes.toByteArray());
  }

  private static String tag(Response response) {
    return response.headers().stream()
        .filter(header -> header.name().equals("ETag"))
        .findFirst()
        .orElseThrow()
        .value();
  }

  /// The definitions and their paths are in a table, beside the program that records it.
  @TestFactory
  Stream<DynamicTest> pathsAreThoseOfUpstream() throws Exception {
    ObjectValue table;
    try (InputStream stream =
        Files.newInputStream(
            Checkout.resolve(
                "lib/structural-schema/src/test/resources/io/binnacle/structural/operations.yaml"))) {
      byte[] text = Optional.ofNullable(stream).orElseThrow().readAllBytes();
      table = (ObjectValue) YamlReader.parse(new String(text, StandardCharsets.UTF_8)).value();
    }
    return table.items("rows").stream()
        .map(ObjectValue.class::cast)
        .map(
            row -> {
              ObjectValue definition = row.object("definition").orElseThrow();
              String name = definition.text("metadata", "name").orElseThrow();
              return DynamicTest.dynamicTest(name, () -> checkPaths(definition, row));
            });
  }

  private static void checkPaths(ObjectValue definition, ObjectValue recorded) {
    serve(definition);
    String group = definition.text("spec", "group").orElseThrow();
    ObjectValue version3 = openApi("/openapi/v3/apis/" + group + "/v1");
    assertThat(withParameterNames(version3.get("paths").orElseThrow()))
        .isEqualTo(recorded.get("v3").orElseThrow());
    ObjectValue version2 = openApi("/openapi/v2");
    for (String path : recorded.object("v2").orElseThrow().names()) {
      assertThat(withParameterNames(version2.object("paths", path).orElseThrow()))
          .isEqualTo(recorded.object("v2", path).orElseThrow());
    }
    assertThat(references(version2, "#/parameters/"))
        .isSubsetOf(version2.object("parameters").orElseThrow().names());
    assertThat(references(version2, "#/definitions/"))
        .isSubsetOf(version2.object("definitions").orElseThrow().names());
    assertThat(references(version3, "#/components/schemas/"))
        .isSubsetOf(version3.object("components", "schemas").orElseThrow().names());
  }

  /// Replaces parameters by their names, as the recording program does.
  private static Value withParameterNames(Value value) {
    return switch (value) {
      case ListValue list ->
          new ListValue(list.stream().map(CustomOpenApiDocumentsTest::withParameterNames).toList());
      case ObjectValue object -> {
        String reference = object.text("$ref").orElse("");
        if (reference.startsWith("#/parameters/")) {
          yield Value.of(
              reference.substring(
                  "#/parameters/".length(), reference.length() - "-12345678".length()));
        }
        if (object.has("in") && !object.text("in").orElse("").equals("body")) {
          yield object.get("name").orElseThrow();
        }
        ObjectValue.Builder shorter = ObjectValue.builder();
        object
            .names()
            .forEach(name -> shorter.put(name, withParameterNames(object.get(name).orElseThrow())));
        yield shorter.build();
      }
      default -> value;
    };
  }

  private static List<String> references(Value value, String prefix) {
    List<String> found = new ArrayList<>();
    switch (value) {
      case ListValue list -> list.forEach(item -> found.addAll(references(item, prefix)));
      case ObjectValue object ->
          object
              .names()
              .forEach(
                  name -> {
                    Value member = object.get(name).orElseThrow();
                    if (name.equals("$ref")
                        && member instanceof TextValue(String text)
                        && text.startsWith(prefix)) {
                      found.add(text.substring(prefix.length()));
                    }
                    found.addAll(references(member, prefix));
                  });
      default -> {}
    }
    return found;
  }

  private static ObjectValue widgets(int generation, String description) {
    return json(
        """
        {"metadata":{"name":"widgets.tools.example.com","uid":"u1","generation":%d},
        "spec":{"group":"tools.example.com","scope":"Namespaced","versions":[
        {"name":"v1","served":true,"storage":true,"subresources":{"scale":{},"status":{}},
        "schema":{"openAPIV3Schema":{"type":"object","description":"%s"}}},
        {"name":"v1beta1","served":true,"storage":false,
        "schema":{"openAPIV3Schema":{"type":"object"}}}]},
        "status":{"acceptedNames":{"plural":"widgets","singular":"widget","kind":"Widget",
        "listKind":"WidgetList","shortNames":["wd"],"categories":["all"]}}}\
        """
            .formatted(generation, description));
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void aCrdThatIsServedBeforeItsStatusIsStoredHasItsKind() {
    ObjectValue accepted = widgets(7, "served ahead");
    CachedCrd definition = CachedCrd.of(accepted);
    definition.replaceSource(() -> accepted.without("status"));
    CrdVersions versions =
        new CrdVersions(
            KubernetesRelease.DEFAULT.version(), definition, (objects, _, _) -> objects);
    serve(List.of(new CustomResource(versions, versions.served().getFirst())));
    assertThat(openApi("/openapi/v2").object("definitions").orElseThrow().names())
        .contains("com.example.tools.v1.Widget", "com.example.tools.v1.WidgetList")
        .doesNotContain("com.example.tools.v1.");
  }

  @Test
  void aDefinitionWithTheNameOfABuiltInOneIsRenamed() {
    String deployments =
        JsonWriter.text(widgets(1, "impostor"))
            .replace("tools.example.com", "apps.api.k8s.io")
            .replace("Widget", "Deployment");
    serve(json(deployments));
    ObjectValue document = openApi("/openapi/v2");
    String name = "io.k8s.api.apps.v1.Deployment";
    assertThat(document.text("definitions", name + "_v2", "description")).contains("impostor");
    assertThat(document.text("definitions", name, "description").orElseThrow())
        .startsWith("Deployment enables");
    assertThat(
            document.text("definitions", name + "List_v2", "properties", "items", "items", "$ref"))
        .contains("#/definitions/" + name + "_v2");
    assertThat(
            document.text(
                "paths",
                "/apis/apps.api.k8s.io/v1/widgets",
                "get",
                "responses",
                "200",
                "schema",
                "$ref"))
        .contains("#/definitions/" + name + "List_v2");
  }

  @Test
  void discoveryListsStatusBeforeScale() {
    serve(widgets(1, "both"));
    ObjectValue list =
        body(DISCOVERY.answer(request("/apis/" + GROUP_VERSION, Map.of())).orElseThrow());
    assertThat(list.items("resources"))
        .map(item -> ((ObjectValue) item).text("name").orElseThrow())
        .containsExactly("widgets", "widgets/status", "widgets/scale");
  }

  @Test
  void documentsFollowACrd() {
    serve();
    assertThat(openApi("/openapi/v3").object("paths", "apis/" + GROUP_VERSION)).isEmpty();
    assertThat(openApi("/openapi/v3/apis/" + GROUP_VERSION, Map.of()).status()).isEqualTo(404);
    String without = tag(openApi("/openapi/v2", Map.of()));

    serve(widgets(1, "old"));
    String address = address();
    assertThat(description(openApi(address))).contains("old");
    Response version2 = openApi("/openapi/v2", Map.of());
    assertThat(tag(version2)).isNotEqualTo(without);
    assertThat(body(version2).text("definitions", "com.example.tools.v1.Widget", "description"))
        .contains("old");
    assertThat(openApi("/openapi/v2", Map.of("if-none-match", List.of(tag(version2)))).status())
        .isEqualTo(304);

    serve(widgets(2, "new"));
    assertThat(address()).isNotEqualTo(address);
    assertThat(openApi(address, Map.of()).status()).isEqualTo(301);
    assertThat(description(openApi(address()))).contains("new");
    assertThat(
            openApi("/openapi/v2")
                .text("definitions", "com.example.tools.v1.Widget", "description"))
        .contains("new");

    serve();
    assertThat(openApi(address, Map.of()).status()).isEqualTo(404);
    assertThat(tag(openApi("/openapi/v2", Map.of()))).isEqualTo(without);
  }

  private static String address() {
    return openApi("/openapi/v3")
        .text("paths", "apis/" + GROUP_VERSION, "serverRelativeURL")
        .orElseThrow();
  }

  private static Optional<String> description(ObjectValue document) {
    return document.text("components", "schemas", "com.example.tools.v1.Widget", "description");
  }

  @Test
  void discoveryDescribesCustomResourcesAsUpstream() {
    serve(widgets(1, ""));
    assertThat(DISCOVERY.answer(request("/apis/tools.example.com/v1beta1", Map.of())))
        .map(CustomOpenApiDocumentsTest::body)
        .contains(
            json(
                """
                {"kind":"APIResourceList","apiVersion":"v1",
                "groupVersion":"tools.example.com/v1beta1","resources":[
                {"name":"widgets","singularName":"widget","namespaced":true,"kind":"Widget",
                "verbs":["delete","deletecollection","get","list","patch","create","update","watch"],
                "shortNames":["wd"],"categories":["all"],"storageVersionHash":"8O6luZWD36M="}]}\
                """));
    assertThat(DISCOVERY.answer(request("/apis/tools.example.com/v0", Map.of()))).isEmpty();
    ObjectValue aggregated =
        body(
            DISCOVERY
                .answer(
                    request(
                        "/apis",
                        Map.of(
                            "accept",
                            List.of(
                                "application/json;g=apidiscovery.k8s.io;v=v2;"
                                    + "as=APIGroupDiscoveryList"))))
                .orElseThrow());
    ObjectValue group = (ObjectValue) aggregated.items("items").getLast();
    assertThat(((ObjectValue) group.items("versions").getFirst()).items("resources"))
        .containsExactly(
            json(
                """
                {"resource":"widgets",
                "responseKind":{"group":"tools.example.com","version":"v1","kind":"Widget"},
                "scope":"Namespaced","singularResource":"widget",
                "verbs":["delete","deletecollection","get","list","patch","create","update","watch"],
                "shortNames":["wd"],"categories":["all"],"subresources":[
                {"subresource":"status",
                "responseKind":{"group":"tools.example.com","version":"v1","kind":"Widget"},
                "verbs":["get","patch","update"]},
                {"subresource":"scale",
                "responseKind":{"group":"autoscaling","version":"v1","kind":"Scale"},
                "verbs":["get","patch","update"]}]}\
                """));
  }
}
