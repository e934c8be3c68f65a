package io.binnacle.plugintest;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the server does for the handlers of a plugin, and when they fail.
@Tag(Tier.FULL)
class PluginApisIT {
  private static final String API = "/apis/example.com/v1";
  private static final String COSTS = API + "/namespaces/default/costs";
  private static final String COST = "{apiVersion: example.com/v1, kind: Cost, amount: %d}";
  private static final String WHEEL = "/apis/example.com/v2/namespaces/default/wheels/front";
  private static final String SPIN = "{apiVersion: example.com/v2, kind: Spin, turns: %d}";

  /// Clients prefer `v2`, and objects are stored in `v1`.
  private static final String WHEELS =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: wheels.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Wheel, plural: wheels}
        conversion:
          strategy: Webhook
          webhook:
            conversionReviewVersions: [v1]
            clientConfig: {url: "https://binnacle-plugin.invalid"}
        versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema: {type: object, properties: {radius: {type: integer}, fail: {type: string}}}
        - name: v2
          served: true
          storage: false
          schema:
            openAPIV3Schema: {type: object, properties: {diameter: {type: integer}, fail: {type: string}}}
      ---
      {apiVersion: example.com/v1, kind: Wheel, metadata: {name: front}, radius: 5}
      """;

  @AutoClose private static final PluginTestServer SHARED = start("");

  private final TestClient admin = SHARED.admin();

  private static PluginTestServer start(String configuration) {
    PluginTestServer server = PluginTestServer.start(SampleApis.class, configuration);
    server.apply(WHEELS);
    return server;
  }

  private static String names(ApiResponse list) {
    return list.object().objects("items").stream()
        .map(
            item ->
                item.text("metadata", "namespace").orElse("")
                    + "/"
                    + item.text("metadata", "name").orElse(""))
        .collect(Collectors.joining(" "));
  }

  private static ApiResponse get(String path, String accept) throws IOException {
    HttpCall call =
        new HttpCall("GET", path, Map.of("Accept", List.of(accept)), ByteBuffer.allocate(0));
    try (HttpReply reply = SHARED.controlPlane().send(call)) {
      return ApiResponse.of(reply);
    }
  }

  /// Unlike a [TestClient], does not wait until the server is idle: it never is while it retries a
  /// conversion for its cache.
  private static ApiResponse send(PluginTestServer server, String method, String path, String yaml)
      throws IOException, MalformedException {
    byte[] body = yaml.isEmpty() ? new byte[0] : YamlReader.parse(yaml).value().toJsonBytes();
    Map<String, List<String>> headers = Map.of("Content-Type", List.of("application/json"));
    try (HttpReply reply =
        server.controlPlane().send(new HttpCall(method, path, headers, ByteBuffer.wrap(body)))) {
      return ApiResponse.of(reply);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/costs, default/db default/web secret/web",
    "/namespaces/default/costs, default/db default/web",
    "/namespaces/default/costs?limit=1, default/db default/web",
    "/costs?labelSelector=app%3Dweb, default/web secret/web",
    "/costs?fieldSelector=currency%3DEUR%2Cmetadata.namespace%3Ddefault, default/web",
    "/namespaces/other/costs, ''"
  })
  void theServerSelectsAndSortsAList(String path, String names) {
    assertThat(names(admin.get(API + path))).isEqualTo(names);
  }

  @Test
  void aResultIsCompletedAndPruned() throws IOException {
    ObjectValue cost = admin.get(API + "/namespaces/secret/costs/web").object();
    assertThat(cost.without("metadata").toJson())
        .isEqualTo(
            "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Cost\",\"amount\":9,\"currency\":\"EUR\"}");

    ObjectValue table =
        get(COSTS + "?includeObject=Object", "application/json;as=Table;g=meta.k8s.io;v=v1")
            .object();
    ObjectValue row = table.objects("rows").getFirst();
    assertThat(row.texts("cells")).containsExactly("db", "about 5");
    assertThat(row.at("object", "hint")).isEmpty();
    assertThat(get(COSTS, "application/vnd.kubernetes.protobuf").status()).isEqualTo(406);
  }

  @ParameterizedTest
  @CsvSource({
    "/namespaces/default/costs/none, 404",
    "/costs/web, 404",
    "/namespaces/default/costs/web/status, 404",
    "/costs?watch=true, 405",
    "/costs?fieldSelector=amount%3D3, 400",
    "/costs?continue=a, 400",
    "/costs?fail=status, 402",
    "/costs?fail=outage, 503",
    "/costs?fail=memory, 413"
  })
  void errorsHaveTheirStatus(String path, int status) {
    assertThat(admin.get(API + path).status()).isEqualTo(status);
  }

  @Test
  void aUserNeedsThePermissionForEachResourceAndSubresource() {
    TestClient ann = SHARED.as("ann");
    assertThat(ann.get(COSTS).status()).isEqualTo(403);
    SHARED.apply(
        """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: ann}
        rules: [{apiGroups: [example.com], resources: [costs, wheels], verbs: [get, list, create]}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: ann}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ann}
        subjects: [{kind: User, name: ann}]
        """);

    assertThat(ann.create(COSTS, COST.formatted(1)).object().text("user")).contains("ann");
    assertThat(ann.get(API + "/costs").status()).isEqualTo(403);
    assertThat(ann.get(WHEEL + "/spin").status()).isEqualTo(403);
    assertThat(ann.create(WHEEL + "/spin", SPIN.formatted(1)).status()).isEqualTo(403);
  }

  @Test
  void aSubmittedObjectIsValidatedAndADryRunCallsNoHandler() {
    assertThat(admin.create(COSTS, COST.formatted(-1)).status()).isEqualTo(422);
    assertThat(
            admin
                .create(
                    COSTS + "?fieldValidation=Strict", COST.formatted(1).replace("amount", "sum"))
                .message())
        .contains("unknown field \"sum\"");
    assertThat(admin.create(API + "/namespaces/none/costs", COST.formatted(1)).status())
        .isEqualTo(404);
    assertThat(
            admin
                .create(COSTS, COST.formatted(1).replace("}", ", metadata: {namespace: secret}}"))
                .status())
        .isEqualTo(400);
    assertThat(admin.delete(COSTS + "/web").status()).isEqualTo(405);

    assertThat(admin.create(COSTS, COST.formatted(1)).object().text("currency")).contains("EUR");
    assertThat(admin.create(COSTS + "?dryRun=All", COST.formatted(1)).message())
        .contains("does not support dry run");
  }

  @Test
  void aSubresourceGetsItsParentInTheDeclaredVersion() {
    ObjectValue read = admin.get(WHEEL + "/spin").object();
    assertThat(read.integer("distance")).contains(10L);
    assertThat(read.text("metadata", "name")).contains("front");
    assertThat(admin.create(WHEEL + "/spin", SPIN.formatted(3)).object().integer("distance"))
        .contains(30L);
    assertThat(admin.create(WHEEL + "/spin?dryRun=All", SPIN.formatted(3)).status()).isEqualTo(400);

    assertThat(admin.create(WHEEL + "/spin", SPIN.formatted(10)).status()).isEqualTo(422);
    assertThat(
            admin
                .create(
                    WHEEL + "/spin", SPIN.formatted(1).replace("}", ", metadata: {name: rear}}"))
                .status())
        .isEqualTo(400);
    assertThat(admin.create(WHEEL + "-2/spin", SPIN.formatted(1)).message())
        .isEqualTo("wheels.example.com \"front-2\" not found");
    assertThat(admin.patch(WHEEL + "/spin", "{}").status()).isEqualTo(405);
    assertThat(admin.get(WHEEL.replace("v2", "v1") + "/spin").status()).isEqualTo(404);
  }

  @Test
  void discoveryAndOpenApiShowTheDeclaredVerbsAndSchemas() {
    Function<String, List<String>> resources =
        path ->
            admin.get(path).object().objects("resources").stream()
                .map(
                    each ->
                        each.text("name").orElse("")
                            + " "
                            + each.text("kind").orElse("")
                            + " "
                            + each.texts("verbs"))
                .toList();
    assertThat(resources.apply(API)).hasSize(2).contains("costs Cost [create, get, list]");
    assertThat(resources.apply("/apis/example.com/v2")).contains("wheels/spin Spin [create, get]");

    ObjectValue document = admin.get("/openapi/v3" + API).object();
    assertThat(
            document.text(
                "components",
                "schemas",
                "com.example.v1.Cost",
                "properties",
                "amount",
                "description"))
        .contains("What it costs.");
    assertThat(
            document
                .object("paths", API + "/namespaces/{namespace}/costs/{name}")
                .orElseThrow()
                .names())
        .containsExactlyInAnyOrder("get", "parameters");
    assertThat(
            admin
                .get("/openapi/v3/apis/example.com/v2")
                .object()
                .at("components", "schemas", "com.example.v2.Spin"))
        .isPresent();
    assertThat(admin.get("/openapi/v2").object().object("definitions").orElseThrow().names())
        .contains("com.example.v1.Cost", "com.example.v2.Spin");
  }

  @Test
  void admissionPoliciesChangeAndRejectSubmittedObjects() throws Exception {
    try (PluginTestServer server = start("")) {
      server.apply(
          """
          apiVersion: admissionregistration.k8s.io/v1
          kind: MutatingAdmissionPolicy
          metadata: {name: twice}
          spec:
            reinvocationPolicy: Never
            matchConstraints:
              resourceRules:
              - {apiGroups: [example.com], apiVersions: [v2], operations: [CREATE], resources: [wheels/spin]}
            mutations:
            - patchType: JSONPatch
              jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/turns', value: object.turns * 2}]"}
          ---
          apiVersion: admissionregistration.k8s.io/v1
          kind: MutatingAdmissionPolicyBinding
          metadata: {name: twice}
          spec: {policyName: twice}
          ---
          apiVersion: admissionregistration.k8s.io/v1
          kind: ValidatingAdmissionPolicy
          metadata: {name: cheap}
          spec:
            matchConstraints:
              resourceRules:
              - {apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [costs]}
            validations: [{expression: object.amount < 5, message: too expensive}]
          ---
          apiVersion: admissionregistration.k8s.io/v1
          kind: ValidatingAdmissionPolicyBinding
          metadata: {name: cheap}
          spec: {policyName: cheap, validationActions: [Deny]}
          """);
      TestClient client = server.admin();

      eventually(() -> client.create(COSTS, COST.formatted(5)).text().contains("too expensive"));
      eventually(
          () ->
              client
                  .create(WHEEL + "/spin", SPIN.formatted(3))
                  .object()
                  .integer("distance")
                  .equals(Optional.of(60L)));
      assertThat(client.create(WHEEL + "/spin", SPIN.formatted(5)).status()).isEqualTo(422);
    }
  }

  @Test
  void aDefectFailsOnlyItsRequest() {
    PluginTestServer server = start("log-level: error");
    TestClient client = server.admin();
    Map.of(
            "bug", "IllegalStateException: a bug",
            "error", "StackOverflowError",
            "negative", "amount in body should be greater than or equal to 0",
            "nameless", "each item needs a name",
            "twice", "it has default/db twice",
            "labels", "the result is invalid: default/web")
        .forEach(
            (defect, message) -> {
              ApiResponse response = client.get(API + "/costs?fail=" + defect);
              assertThat(response.status()).as(defect).isEqualTo(500);
              assertThat(response.message()).contains("\"sample\" for costs.example.com", message);
            });

    assertThat(client.get(COSTS + "?fail=hang&timeout=100ms").message())
        .contains("did not respond in time");
    assertThat(names(client.get(COSTS))).isEqualTo("default/db default/web");
    assertThatThrownBy(server::close)
        .hasMessageContaining(
            "{extension=\"sample\",extension_point=\"apis\",type=\"unexpected\"} 6");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bug", "rename"})
  void garbageCollectionAndNamespaceDeletionNeedNoConversion(String defect) throws Exception {
    PluginTestServer server = start("enabled-controllers: [garbage-collector-controller]");
    TestClient client = server.admin();
    String wheels = API + "/namespaces/shop/wheels";
    String owner = "/api/v1/namespaces/shop/configmaps/car";
    server.apply(
        """
        {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
        ---
        {apiVersion: v1, kind: ConfigMap, metadata: {name: car, namespace: shop}}
        """);
    String wheel =
        "{apiVersion: example.com/v1, kind: Wheel, fail: %s, metadata: {name: %s, ownerReferences:"
            + " [%s]}}";
    String uid = client.get(owner).object().text("metadata", "uid").orElseThrow();
    String reference = "{apiVersion: v1, kind: ConfigMap, name: car, uid: " + uid + "}";
    send(server, "POST", wheels, wheel.formatted(defect, "owned", reference)).requireSuccess();
    send(server, "POST", wheels, wheel.formatted(defect, "spare", "")).requireSuccess();

    assertThat(send(server, "GET", wheels.replace("v1", "v2") + "/spare", "").status())
        .isEqualTo(500);
    assertThat(send(server, "GET", WHEEL, "").object().integer("diameter")).contains(10L);

    send(server, "DELETE", owner, "").requireSuccess();
    eventually(() -> send(server, "GET", wheels + "/owned", "").status() == 404);
    send(server, "DELETE", "/api/v1/namespaces/shop", "").requireSuccess();
    eventually(() -> send(server, "GET", "/api/v1/namespaces/shop", "").status() == 404);
    assertThatThrownBy(server::close).hasMessageContaining("extension_point=\"apis\"");
  }

  @Test
  void aServerWithoutThePluginConvertsNothingAndDoctorSaysSo() throws Exception {
    try (var server = PluginTestServer.start(SampleApis.class, "disable-apis: [sample]")) {
      server.controlPlane().apply(WHEELS);

      assertThat(send(server, "GET", COSTS, "").status()).isEqualTo(404);
      String wheel =
          "{apiVersion: example.com/v2, kind: Wheel, metadata: {name: rear}, diameter: 2}";
      assertThat(send(server, "POST", WHEEL.replace("/front", ""), wheel).message())
          .contains("this server has no plugin that converts wheels.example.com");
      String stored = WHEEL.replace("v2", "v1");
      assertThat(send(server, "GET", stored, "").object().integer("radius")).contains(5L);
      assertThat(send(server, "GET", "/binnacle/doctor", "").text())
          .contains("lacks the plugin that converts the CRD wheels.example.com");
      send(server, "DELETE", stored, "").requireSuccess();
    }
  }

  @Test
  void aCrdOfTheSameNameWins() throws Exception {
    try (PluginTestServer server = start("")) {
      TestClient client = server.admin();
      server.apply(
          """
          apiVersion: apiextensions.k8s.io/v1
          kind: CustomResourceDefinition
          metadata: {name: costs.example.com}
          spec:
            group: example.com
            scope: Namespaced
            names: {kind: Cost, plural: costs}
            versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
          """);

      assertThat(names(client.get(COSTS))).isEmpty();
      assertThat(client.get("/binnacle/doctor").text()).contains("the CRD costs.example.com hides");

      client
          .delete("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/costs.example.com")
          .requireSuccess();
      eventually(() -> client.get(COSTS).text().contains("USD"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          example.com | apps | the group "apps" belongs to Kubernetes
          minimum: 0 | minimun: 0 | unknown field "spec.versions[0].schema.openAPIV3Schema.properties.amount.minimun"
          type: integer | type: int | Unsupported value: "int"
          - name: v1 | - served: true | must not have conversion, served
          scope: Namespaced | scope: [ | cannot be parsed
          minimum: 0 | x-protobuf-field: 2 | the property currency needs a unique x-protobuf-field
          """)
  void anInvalidDefinitionStopsTheServer(String text, String replacement, String error) {
    String definition = Value.of(SampleApis.DEFINITION.replace(text, replacement)).toJson();

    assertThatThrownBy(() -> start("apis: {sample: {definition: " + definition + "}}"))
        .hasMessageContainingAll("the API extension \"sample\"", error, "--disable-apis=sample");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "exec", "a/b"})
  void aSubresourceCannotHaveAReservedName(String name) {
    assertThatThrownBy(() -> start("apis: {sample: {subresource: " + name + "}}"))
        .hasMessageContaining("must be a DNS label other than status");
  }
}
