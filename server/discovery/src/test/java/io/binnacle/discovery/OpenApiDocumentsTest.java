package io.binnacle.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class OpenApiDocumentsTest {
  private static final ResourceCatalog CATALOG = BuiltInApis.catalog();
  private static final OpenApiDocuments DOCUMENTS = new OpenApiDocuments(CATALOG);
  private static final ObjectValue VERSION_2 = DOCUMENTS.openApi2();

  static Stream<String> names() {
    return DOCUMENTS.names().stream();
  }

  @ParameterizedTest
  @MethodSource("names")
  void everyReferenceOfVersion3Resolves(String name) {
    ObjectValue document = DOCUMENTS.openApi3(name);
    Set<String> known = new HashSet<>();
    document
        .object("components", "schemas")
        .orElseThrow()
        .names()
        .forEach(schema -> known.add("#/components/schemas/" + schema));
    assertThat(references(document)).isSubsetOf(known);
    assertThat(references(document).isEmpty()).isEqualTo(name.contains("openid"));
  }

  @Test
  void everyReferenceOfVersion2Resolves() {
    Set<String> known = new HashSet<>();
    VERSION_2
        .object("definitions")
        .orElseThrow()
        .names()
        .forEach(schema -> known.add("#/definitions/" + schema));
    VERSION_2
        .object("parameters")
        .orElseThrow()
        .names()
        .forEach(parameter -> known.add("#/parameters/" + parameter));
    assertThat(references(VERSION_2)).isNotEmpty().isSubsetOf(known);
  }

  /// The numbers are those of kube-apiserver.
  @ParameterizedTest
  @CsvSource({"1.34, 62, 62", "1.36, 60, 2"})
  void commonKindsListTheGroupVersionsThatKubernetesHas(String version, int inV2, int inV3) {
    OpenApiDocuments documents =
        new OpenApiDocuments(BuiltInApis.of(KubernetesRelease.of(version).defaults()).catalog());
    ObjectValue version2 = documents.openApi2();
    ObjectValue version3 = documents.openApi3("apis/apps/v1");
    for (String kind : List.of("DeleteOptions", "WatchEvent")) {
      String name = "io.k8s.apimachinery.pkg.apis.meta.v1." + kind;
      String kinds = "x-kubernetes-group-version-kind";
      assertThat(version2.objects("definitions", name, kinds))
          .hasSize(inV2)
          .contains(OpenApiSchemas.kind(GroupVersionKind.of("extensions/v1beta1", kind)));
      assertThat(version3.objects("components", "schemas", name, kinds)).hasSize(inV3);
    }
  }

  @Test
  void operationIdsAreUnique() {
    List<String> ids = new ArrayList<>();
    operations(VERSION_2).forEach(one -> ids.add(one.text("operationId").orElseThrow()));
    assertThat(ids).doesNotHaveDuplicates().hasSizeGreaterThan(800);
  }

  @Test
  void everyCreatableKindHasACreateOperation() {
    Set<ObjectValue> made = new HashSet<>();
    operations(VERSION_2)
        .filter(one -> one.text("x-kubernetes-action").orElse("").equals("post"))
        .forEach(one -> made.add(one.object("x-kubernetes-group-version-kind").orElseThrow()));
    for (ResourceDefinition resource : CATALOG.all()) {
      if (resource.supports("create")) {
        assertThat(made).contains(OpenApiSchemas.kind(resource.kind()));
      }
    }
  }

  /// The names that generated clients give to their methods.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/api/v1/pods|get|listCoreV1PodForAllNamespaces|list or watch objects of kind Pod",
        "/api/v1/namespaces/{namespace}/pods|delete|deleteCoreV1CollectionNamespacedPod"
            + "|delete collection of Pod",
        "/api/v1/namespaces/{namespace}/pods/{name}/exec|post|connectCoreV1PostNamespacedPodExec"
            + "|connect POST requests to exec of Pod",
        "/api/v1/nodes/{name}/proxy/{path}|head|connectCoreV1HeadNodeProxyWithPath"
            + "|connect HEAD requests to proxy of Node",
        "/apis/apps/v1/namespaces/{namespace}/deployments/{name}/scale|patch"
            + "|patchAppsV1NamespacedDeploymentScale"
            + "|partially update scale of the specified Deployment",
        "/apis/rbac.authorization.k8s.io/v1/clusterroles|post|createRbacAuthorizationV1ClusterRole"
            + "|create a ClusterRole",
        "/apis/networking.k8s.io/v1/namespaces/{namespace}/ingresses/{name}|delete"
            + "|deleteNetworkingV1NamespacedIngress|delete an Ingress",
        "/api/v1/namespaces/{namespace}/endpoints|post|createCoreV1NamespacedEndpoints"
            + "|create Endpoints",
        "/api/v1/watch/namespaces/{namespace}/pods|get|watchCoreV1NamespacedPodList"
            + "|watch individual changes to a list of Pod. deprecated: use the 'watch' parameter"
            + " with a list operation instead.",
        "/openid/v1/jwks/|get|getServiceAccountIssuerOpenIDKeyset|get service account issuer OpenID JSON Web Key Set (contains public token verification keys)",
        "/apis/apps/|get|getAppsAPIGroup|get information of a group",
        "/apis/apps/v1/|get|getAppsV1APIResources|get available resources"
      })
  void operationsAreNamedAsUpstreamNamesThem(
      String path, String method, String id, String description) {
    ObjectValue operation = VERSION_2.object("paths", path, method).orElseThrow();
    assertThat(operation.text("operationId")).contains(id);
    assertThat(operation.text("description")).contains(description);
  }

  @Test
  void commonParametersAreListedOncePerPath() {
    ObjectValue path =
        VERSION_2.object("paths", "/api/v1/namespaces/{namespace}/pods/{name}").orElseThrow();
    assertThat(parameters(path)).containsExactly("name", "namespace", "pretty");
    assertThat(parameters(path.object("patch").orElseThrow()))
        .containsExactly("body", "dryRun", "fieldManager", "fieldValidation", "force");
  }

  @Test
  void onlyVersion3HasDefaults() {
    String container = "io.k8s.api.core.v1.Container";
    ObjectValue resources =
        DOCUMENTS
            .openApi3("api/v1")
            .object("components", "schemas", container, "properties", "resources")
            .orElseThrow();
    assertThat(resources.get("default")).contains(ObjectValue.empty());
    assertThat(resources.items("allOf")).hasSize(1);
    ObjectValue older =
        VERSION_2.object("definitions", container, "properties", "resources").orElseThrow();
    assertThat(older.get("default")).isEmpty();
    assertThat(older.text("$ref"))
        .contains("#/definitions/io.k8s.api.core.v1.ResourceRequirements");
  }

  @Test
  void enumValuesMayContainSpaces() {
    String spec = "io.k8s.api.certificates.v1.CertificateSigningRequestSpec";
    assertThat(VERSION_2.texts("definitions", spec, "properties", "usages", "items", "enum"))
        .hasSize(23)
        .contains("client auth");
  }

  @ParameterizedTest
  @CsvSource({"1.34, Equal Exists", "1.35, Equal Exists Gt Lt"})
  void enumValuesAreThoseOfTheVersion(String version, String operators) {
    assertThat(coreSchema(version, "Toleration").texts("properties", "operator", "enum"))
        .containsExactly(operators.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"1.36, true", "1.37, false"})
  void itemsHaveDefaultsUntilKubernetes136(String version, boolean hasDefault) {
    ObjectValue item =
        coreSchema(version, "Container").object("properties", "args", "items").orElseThrow();

    assertThat(item.has("default")).isEqualTo(hasDefault);
  }

  @ParameterizedTest
  @CsvSource({"1.34, true", "1.35, false"})
  void extrasAreThoseOfTheVersion(String version, boolean isListed) {
    SchemaExtras extras = SchemaExtras.load(KubernetesRelease.of(version).version());

    assertThat(extras.extension("io.k8s.apimachinery.pkg.apis.meta.v1.Status.details").isPresent())
        .isEqualTo(isListed);
    assertThat(
            extras
                .enumValues("io.k8s.api.admissionregistration.v1.RuleWithOperations.scope")
                .isEmpty())
        .isEqualTo(isListed);
  }

  private static ObjectValue coreSchema(String version, String type) {
    return new OpenApiDocuments(BuiltInApis.of(KubernetesRelease.of(version).defaults()).catalog())
        .openApi3("api/v1")
        .object("components", "schemas", "io.k8s.api.core.v1." + type)
        .orElseThrow();
  }

  @Test
  void enumValuesMayBeConstantsOfAnotherGroup() {
    String slice = "io.k8s.api.discovery.v1.EndpointSlice";
    assertThat(VERSION_2.texts("definitions", slice, "properties", "addressType", "enum"))
        .containsExactly("FQDN", "IPv4", "IPv6");
  }

  @Test
  void theDocumentHasTheMinorVersionAndDescribesQuantities() {
    assertThat(VERSION_2.text("info", "version")).contains("1.37");
    assertThat(
            VERSION_2.text(
                "definitions", "io.k8s.apimachinery.pkg.api.resource.Quantity", "description"))
        .isPresent();
  }

  @Test
  void fieldsThatAreNewerThanTheJavaClientHaveDescriptions() {
    String field = "io.k8s.api.core.v1.VolumeMount.bindMountOptions";

    assertThat(SchemaDescriptions.load(field::equals).find(field)).isPresent();
  }

  @Test
  void enumsAndUnionsAreDocumented() {
    ObjectValue schemas =
        DOCUMENTS.openApi3("api/v1").object("components", "schemas").orElseThrow();
    ObjectValue policy =
        schemas.object("io.k8s.api.core.v1.PodSpec", "properties", "restartPolicy").orElseThrow();
    assertThat(policy.items("enum"))
        .extracting(OpenApiDocumentsTest::text)
        .containsExactly("Always", "Never", "OnFailure");
    assertThat(policy.text("description").orElseThrow())
        .endsWith(" - `\"Always\"`\n - `\"Never\"`\n - `\"OnFailure\"`");
    String rule = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.ValidationRule";
    assertThat(
            VERSION_2
                .object("definitions", rule)
                .orElseThrow()
                .items("properties", "reason", "enum"))
        .extracting(OpenApiDocumentsTest::text)
        .containsExactly(
            "FieldValueDuplicate",
            "FieldValueForbidden",
            "FieldValueInvalid",
            "FieldValueRequired");
    assertThat(
            schemas
                .object("io.k8s.api.core.v1.SeccompProfile")
                .orElseThrow()
                .items("x-kubernetes-unions"))
        .hasSize(1);
  }

  /// Read back by its tags and lengths: the document's fields, and every path and definition.
  @Test
  void protobufHoldsEveryPathAndDefinition() {
    OpenApi2Encoding protobuf = new OpenApi2Protobuf();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    protobuf
        .document(
            VERSION_2,
            List.of(
                protobuf.encodePart(
                    VERSION_2.object("paths").orElseThrow(),
                    VERSION_2.object("definitions").orElseThrow())))
        .forEach(bytes::writeBytes);
    List<Delimited> document = Delimited.all(bytes.toByteArray());
    assertThat(document).extracting(Delimited::number).containsExactly(1, 2, 10, 12, 13, 8, 9);
    assertThat(document.getFirst().text()).isEqualTo("2.0");
    assertThat(names(document.get(2))).isEqualTo(members("parameters"));
    assertThat(names(document.get(5))).isEqualTo(members("paths"));
    assertThat(names(document.get(6))).isEqualTo(members("definitions"));
  }

  private static List<String> members(String of) {
    return List.copyOf(VERSION_2.object(of).orElseThrow().names());
  }

  private static List<String> names(Delimited message) {
    return message.fields().stream().map(pair -> pair.fields().getFirst().text()).toList();
  }

  private static List<String> parameters(ObjectValue of) {
    return of.items("parameters").stream()
        .map(parameter -> parameterName((ObjectValue) parameter))
        .toList();
  }

  private static String parameterName(ObjectValue parameter) {
    ObjectValue itself =
        parameter
            .text("$ref")
            .map(reference -> reference.substring("#/parameters/".length()))
            .flatMap(name -> VERSION_2.object("parameters", name))
            .orElse(parameter);
    return itself.text("name").orElseThrow();
  }

  /// Generated clients may name them so: the hashes are those of kube-apiserver's document.
  @Test
  void version2SharesParametersBetweenPaths() {
    assertThat(members("parameters"))
        .contains(
            "fieldManager-Qy4HdaTW",
            "fieldManager-7c6nTn1T",
            "body-2Y1dVQaQ",
            "namespace-vgWSWtn3",
            "watch-XNNPZGbK",
            "pretty-tJGM1-ng")
        .noneMatch(name -> name.startsWith("dryRun") || name.startsWith("fieldValidation"));
    assertThat(VERSION_2.object("paths", "/apis/apps/v1/", "get").orElseThrow().items("consumes"))
        .extracting(OpenApiDocumentsTest::text)
        .containsExactly(
            "application/json", "application/yaml", "application/vnd.kubernetes.protobuf");
  }

  private static Stream<ObjectValue> operations(ObjectValue document) {
    ObjectValue paths = document.object("paths").orElseThrow();
    return paths.names().stream()
        .map(path -> paths.object(path).orElseThrow())
        .flatMap(
            path ->
                path.names().stream()
                    .filter(name -> !name.equals("parameters"))
                    .map(name -> path.object(name).orElseThrow()));
  }

  private static Set<String> references(Value value) {
    Set<String> found = new HashSet<>();
    switch (value) {
      case ObjectValue object ->
          object
              .names()
              .forEach(
                  name -> {
                    Value member = object.get(name).orElseThrow();
                    if (name.equals("$ref") && member instanceof TextValue text) {
                      found.add(text.text());
                    }
                    found.addAll(references(member));
                  });
      case ListValue list -> list.forEach(item -> found.addAll(references(item)));
      default -> {}
    }
    return found;
  }

  private static String text(Value value) {
    return value instanceof TextValue text ? text.text() : value.toString();
  }
}
