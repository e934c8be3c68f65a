package io.binnacle.discovery;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.discovery.ApiOperation.OperationResponse;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.structural.CustomResourceOpenApi.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Creates the OpenAPI documents. In OpenAPI 3 there is one for each API group and one for each
/// group version; in OpenAPI 2 there is a single one. Thread-safe.
final class OpenApiDocuments {
  private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";

  private static final GroupVersionKind CORE = new GroupVersionKind("", "v1", "");

  /// The paths that belong to no API group, without the leading slash.
  private static final Map<String, ApiOperation> ROOT_OPERATIONS =
      Map.of(
          "version",
          discoveryOperation(
              "getCodeVersion",
              "get the version information for this server",
              "version",
              "io.k8s.apimachinery.pkg.version.Info"),
          "api",
          discoveryOperation(
              "getCoreAPIVersions", "get available API versions", "core", META + "APIVersions"),
          "apis",
          discoveryOperation(
              "getAPIVersions", "get available API versions", "apis", META + "APIGroupList"),
          ".well-known/openid-configuration",
          issuerOperation(
              "getServiceAccountIssuerOpenIDConfiguration",
              "get service account issuer OpenID configuration, also known as the 'OIDC discovery doc'",
              "WellKnown",
              "application/json"),
          "openid/v1/jwks",
          issuerOperation(
              "getServiceAccountIssuerOpenIDKeyset",
              "get service account issuer OpenID JSON Web Key Set (contains public token verification keys)",
              "openid",
              "application/jwk-set+json"));

  private final ResourceCatalog catalog;

  /// @param catalog the catalog of the built-in resources
  OpenApiDocuments(ResourceCatalog catalog) {
    this.catalog = catalog;
  }

  /// Returns the names of the OpenAPI 3 documents: the API paths that they describe, without the
  /// leading slash, e.g. `apis/apps/v1`.
  SortedSet<String> names() {
    SortedSet<String> names = new TreeSet<>(ROOT_OPERATIONS.keySet());
    catalog
        .groups()
        .forEach(
            (group, versions) -> {
              names.add(root(group));
              versions.forEach(version -> names.add(root(group) + "/" + version));
            });
    return names;
  }

  private static String root(String group) {
    return group.isEmpty() ? "api" : "apis/" + group;
  }

  /// Returns the OpenAPI 3 document of a name that [#names] returns.
  ObjectValue openApi3(String name) {
    String[] parts = name.split("/", -1);
    boolean core = parts[0].equals("api");
    boolean ofGroupVersion =
        core ? parts.length == 2 : parts[0].equals("apis") && parts.length == 3;
    Map<String, List<ApiOperation>> paths = new TreeMap<>();
    SchemaDescriptions descriptions = SchemaDescriptions.load();
    List<GroupVersionKind> groups = new ArrayList<>(List.of(CORE));
    if (ofGroupVersion) {
      String group = core ? "" : parts[1];
      GroupVersionKind groupVersion = new GroupVersionKind(group, parts[parts.length - 1], "");
      if (!core) {
        groups.add(groupVersion);
      }
      addGroupVersionPaths(groupVersion, descriptions, paths);
    } else {
      addDiscoveryPaths(name, paths);
    }
    boolean listsOwnGroup = VersionChange.OPENAPI_V3_LISTS_OWN_GROUP.isIn(catalog.features());
    return document(paths, descriptions, Format.V3, listsOwnGroup ? groups : allGroupVersions());
  }

  /// Returns the OpenAPI 2 document.
  ObjectValue openApi2() {
    Map<String, List<ApiOperation>> paths = new TreeMap<>();
    SchemaDescriptions descriptions = SchemaDescriptions.load();
    for (String name : names()) {
      addDiscoveryPaths(name, paths);
    }
    for (GroupVersionKind groupVersion : servedGroupVersions()) {
      addGroupVersionPaths(groupVersion, descriptions, paths);
    }
    return document(paths, descriptions, Format.V2, allGroupVersions());
  }

  private List<GroupVersionKind> allGroupVersions() {
    return SchemaExtras.load(catalog.features().version()).groupVersions();
  }

  /// Returns them sorted, with an empty kind.
  private List<GroupVersionKind> servedGroupVersions() {
    List<GroupVersionKind> groupVersions = new ArrayList<>();
    new TreeMap<>(catalog.groups())
        .forEach(
            (group, versions) ->
                versions.stream()
                    .sorted()
                    .forEach(
                        version -> groupVersions.add(new GroupVersionKind(group, version, ""))));
    return groupVersions;
  }

  private void addGroupVersionPaths(
      GroupVersionKind groupVersion,
      SchemaDescriptions descriptions,
      Map<String, List<ApiOperation>> paths) {
    OptionParameters options = new OptionParameters(catalog.schemas(), descriptions);
    SubresourceSchemas subresourceSchemas = new SubresourceSchemas(catalog.schemas());
    String group = groupVersion.group();
    String version = groupVersion.version();
    paths.put(
        "/" + root(group) + "/" + version + "/",
        List.of(
            discoveryOperation(
                "get" + OperationNames.groupName(group, version) + "APIResources",
                "get available resources",
                OperationNames.tag(group, version),
                META + "APIResourceList")));
    for (ServedResource resource : catalog.of(group, version)) {
      String schema = resource.definition().schema().name();
      paths.putAll(
          new ResourcePaths(resource, schema, schema + "List", options).byPath(subresourceSchemas));
    }
  }

  /// Adds the path of a discovery document, of `/version` or of the token issuer.
  private static void addDiscoveryPaths(String name, Map<String, List<ApiOperation>> paths) {
    String[] parts = name.split("/", -1);
    ApiOperation operation =
        parts.length == 2 && parts[0].equals("apis")
            ? discoveryOperation(
                "get" + OperationNames.groupName(parts[1]) + "APIGroup",
                "get information of a group",
                OperationNames.tag(parts[1]),
                META + "APIGroup")
            : ROOT_OPERATIONS.get(name);
    if (operation != null) {
      paths.put("/" + name + "/", List.of(operation));
    }
  }

  private static ApiOperation discoveryOperation(
      String id, String text, String tag, String schema) {
    List<String> mediaTypes =
        tag.equals("version") ? List.of("application/json") : ResourcePaths.MEDIA_TYPES;
    return new ApiOperation(
        "get",
        id,
        text,
        tag,
        "",
        Optional.empty(),
        List.of(),
        Optional.empty(),
        PathOperations.responses(schema, 200),
        // As upstream, `consumes` has the media types of the response too.
        mediaTypes,
        mediaTypes);
  }

  private static ApiOperation issuerOperation(
      String id, String text, String tag, String mediaType) {
    return new ApiOperation(
        "get",
        id,
        text,
        tag,
        "",
        Optional.empty(),
        List.of(),
        Optional.empty(),
        PathOperations.responses("string", 200),
        List.of(),
        List.of(mediaType));
  }

  private ObjectValue document(
      Map<String, List<ApiOperation>> paths,
      SchemaDescriptions descriptions,
      Format format,
      List<GroupVersionKind> groups) {
    OpenApiSchemas schemas = new OpenApiSchemas(catalog, descriptions, format, groups);
    for (List<ApiOperation> operations : paths.values()) {
      for (ApiOperation operation : operations) {
        operation.body().ifPresent(body -> schemas.add(body.schema()));
        operation.responses().stream()
            .map(OperationResponse::schema)
            .filter(schema -> !schema.isEmpty() && !schema.equals("string"))
            .forEach(schemas::add);
      }
    }
    ObjectValue written = new OpenApiPaths(format).write(paths);
    ObjectValue info =
        ObjectValue.builder()
            .put("title", "Kubernetes")
            .put("version", catalog.features().version().majorMinor())
            .build();
    if (format == Format.V3) {
      return ObjectValue.builder()
          .put("openapi", "3.0.0")
          .put("info", info)
          .put("paths", written)
          .put(
              "components",
              ObjectValue.builder()
                  .put("schemas", schemas.all())
                  .put("securitySchemes", security())
                  .build())
          .build();
    }
    SharedParameters parameters = new SharedParameters();
    ObjectValue pathsWithReferences = parameters.replace(written);
    return ObjectValue.builder()
        .put("swagger", "2.0")
        .put("info", info)
        .put("paths", pathsWithReferences)
        .put("definitions", schemas.all())
        .put("parameters", parameters.all())
        .put("securityDefinitions", security())
        .put("security", ListValue.of(ObjectValue.of("BearerToken", new ListValue(List.of()))))
        .build();
  }

  private static ObjectValue security() {
    return ObjectValue.of(
        "BearerToken",
        ObjectValue.builder()
            .put("description", "Bearer Token authentication")
            .put("type", "apiKey")
            .put("name", "authorization")
            .put("in", "header")
            .build());
  }
}
