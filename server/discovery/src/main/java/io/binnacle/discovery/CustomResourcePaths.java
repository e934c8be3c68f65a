package io.binnacle.discovery;

import io.binnacle.discovery.ApiOperation.Body;
import io.binnacle.discovery.ApiOperation.OperationResponse;
import io.binnacle.discovery.ApiOperation.Parameter;
import io.binnacle.discovery.PathOperations.Draft;
import io.binnacle.discovery.PathOperations.PathTemplate;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.SubresourceDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates the OpenAPI operations of a custom resource by path, as upstream's package
/// `controller/openapi/builder`. They differ from those of built-in resources in media types,
/// options and responses, and the deprecated paths of watches are missing.
final class CustomResourcePaths {
  private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";
  private static final List<String> MEDIA_TYPES = List.of("application/json", "application/yaml");
  private static final List<String> PATCH_TYPES =
      List.of(
          "application/json-patch+json",
          "application/merge-patch+json",
          "application/apply-patch+yaml");

  private final ResourceDefinition resource;
  private final OptionParameters options;
  private final SubresourceSchemas subresourceSchemas;
  private final String kind;
  private final String schema;
  private final String listSchema;
  private final PathOperations operations;

  /// @param schema the name of the schema of the kind
  /// @param listSchema the name of the schema of lists of the kind
  CustomResourcePaths(
      ResourceDefinition resource,
      OptionParameters options,
      SubresourceSchemas subresourceSchemas,
      String schema,
      String listSchema) {
    this.resource = resource;
    this.options = options;
    this.subresourceSchemas = subresourceSchemas;
    this.kind = resource.kind().kind();
    this.schema = schema;
    this.listSchema = listSchema;
    this.operations =
        new PathOperations(resource.address().group(), resource.address().version(), MEDIA_TYPES);
  }

  /// Returns the operations of each path.
  Map<String, List<ApiOperation>> byPath() {
    String plural = resource.address().resource();
    boolean namespaced = resource.namespaced();
    String collection = (namespaced ? "namespaces/{namespace}/" : "") + plural;
    addCollectionOperations(new PathTemplate(collection));
    if (namespaced) {
      addList(new PathTemplate(plural, "ForAllNamespaces"));
    }
    PathTemplate named = new PathTemplate(collection + "/{name}");
    addObjectOperations(named, "", schema);
    add(
        named,
        "delete",
        "delete",
        "delete " + OperationNames.withArticle(kind),
        "delete",
        options.of("DeleteOptions"),
        Optional.of(Body.optional(META + "DeleteOptions", MEDIA_TYPES)),
        PathOperations.responses(META + "Status", 200, 202));
    for (SubresourceDefinition subresource : resource.subresources()) {
      String name = subresource.name();
      addObjectOperations(
          named.below(name, OperationNames.capitalize(name)),
          name + " of ",
          subresource.hasForeignKind()
              ? subresourceSchemas.nameOf(subresource.kind(), resource)
              : schema);
    }
    return operations.byPath();
  }

  private void addCollectionOperations(PathTemplate template) {
    addList(template);
    add(
        template,
        "post",
        "create",
        "create " + OperationNames.withArticle(kind),
        "post",
        options.of("CreateOptions"),
        Optional.of(Body.mandatory(schema, MEDIA_TYPES)),
        PathOperations.responses(schema, 200, 201, 202));
    add(
        template,
        "delete",
        "deleteCollection",
        "delete collection of " + kind,
        "deletecollection",
        options.of("ListOptions"),
        Optional.empty(),
        PathOperations.responses(META + "Status", 200));
  }

  private void addList(PathTemplate template) {
    add(
        template,
        "get",
        "list",
        "list objects of kind " + kind,
        "list",
        options.of("ListOptions"),
        Optional.empty(),
        PathOperations.responses(listSchema, 200));
  }

  /// Adds the operations on an object or one of its subresources.
  ///
  /// @param part the part of the object in descriptions: `status of `
  /// @param type the name of the schema of requests and responses
  private void addObjectOperations(PathTemplate template, String part, String type) {
    String specified = part + "the specified " + kind;
    add(
        template,
        "get",
        "read",
        "read " + specified,
        "get",
        getOptions(),
        Optional.empty(),
        PathOperations.responses(type, 200));
    add(
        template,
        "put",
        "replace",
        "replace " + specified,
        "put",
        options.of("CreateOptions"),
        Optional.of(Body.mandatory(type, MEDIA_TYPES)),
        PathOperations.responses(type, 200, 201));
    add(
        template,
        "patch",
        "patch",
        "partially update " + specified,
        "patch",
        options.of("PatchOptions"),
        Optional.of(Body.mandatory(META + "Patch", PATCH_TYPES)),
        PathOperations.responses(type, 200));
  }

  /// Returns the parameters of `GetOptions`: the resourceVersion, which `ListOptions` have too.
  private List<Parameter> getOptions() {
    return options.of("ListOptions").stream()
        .filter(parameter -> parameter.name().equals("resourceVersion"))
        .toList();
  }

  private void add(
      PathTemplate template,
      String method,
      String idPrefix,
      String description,
      String kubernetesAction,
      List<Parameter> parameters,
      Optional<Body> body,
      List<OperationResponse> responses) {
    operations.add(
        template,
        new Draft(
            method,
            idPrefix,
            kind,
            description,
            kubernetesAction,
            resource.kind(),
            kind,
            parameters,
            body,
            responses,
            MEDIA_TYPES,
            ""));
  }
}
