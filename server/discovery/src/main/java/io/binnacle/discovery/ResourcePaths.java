package io.binnacle.discovery;

import io.binnacle.discovery.ApiOperation.Body;
import io.binnacle.discovery.ApiOperation.OperationResponse;
import io.binnacle.discovery.ApiOperation.Parameter;
import io.binnacle.discovery.PathOperations.Draft;
import io.binnacle.discovery.PathOperations.PathTemplate;
import io.binnacle.kernel.resource.ResourceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates the OpenAPI operations of a resource by path, with the names and descriptions of
/// kube-apiserver's `APIInstaller`. Each instance is for one document.
final class ResourcePaths {
  private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";
  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
  static final List<String> MEDIA_TYPES = List.of("application/json", "application/yaml", PROTOBUF);
  private static final List<String> LIST_OR_WATCH_TYPES =
      List.of(
          "application/json",
          "application/yaml",
          PROTOBUF,
          "application/json;stream=watch",
          PROTOBUF + ";stream=watch");
  private static final List<String> PATCH_TYPES =
      List.of(
          "application/json-patch+json",
          "application/merge-patch+json",
          "application/strategic-merge-patch+json",
          "application/apply-patch+yaml");

  private final ResourceDefinition resource;
  private final OptionParameters options;
  private final SubresourceSchemas subresourceSchemas;
  private final boolean returnsDeleted;
  private final PathOperations operations;

  /// @param returnsDeleted whether a DELETE responds with the object
  ResourcePaths(
      ResourceDefinition resource,
      OptionParameters options,
      SubresourceSchemas subresourceSchemas,
      boolean returnsDeleted) {
    this.resource = resource;
    this.options = options;
    this.subresourceSchemas = subresourceSchemas;
    this.returnsDeleted = returnsDeleted;
    this.operations =
        new PathOperations(
            resource.address().group(), resource.address().version(), List.of("*/*"));
  }

  /// Returns the operations of each path.
  Map<String, List<ApiOperation>> byPath() {
    String name = resource.address().resource();
    String collection = (resource.namespaced() ? "namespaces/{namespace}/" : "") + name;
    PathTemplate collectionTemplate = new PathTemplate(collection);
    PathTemplate named = new PathTemplate(collection + "/{name}");
    addCollectionOperations(collectionTemplate);
    addObjectOperations(named);
    if (resource.supports("watch")) {
      addWatchList(collectionTemplate);
      operations.add(new PathTemplate("watch/" + named.path()), watchDraft("watch"));
    }
    if (resource.namespaced() && resource.supports("list")) {
      PathTemplate everywhere = new PathTemplate(name, "ForAllNamespaces");
      operations.add(everywhere, listDraft());
      if (resource.supports("watch")) {
        addWatchList(everywhere);
      }
    }
    resource
        .subresources()
        .forEach(
            sub ->
                new SubresourcePaths(resource, sub, options, subresourceSchemas)
                    .drafts()
                    .forEach(
                        draft ->
                            operations.add(
                                named.below(
                                    sub.name() + draft.pathSuffix(), draft.idPartOfPathSuffix()),
                                draft)));
    return operations.byPath();
  }

  private void addCollectionOperations(PathTemplate template) {
    if (resource.supports("list")) {
      operations.add(template, listDraft());
    }
    if (resource.supports("create")) {
      operations.add(
          template,
          draft(
              "post",
              "create",
              "create " + OperationNames.withArticle(kind()),
              "post",
              options.of("CreateOptions"),
              Optional.of(Body.mandatory(schema(), List.of("*/*"))),
              PathOperations.responses(schema(), 200, 201, 202)));
    }
    if (resource.supports("deletecollection")) {
      List<Parameter> parameters = new ArrayList<>(options.of("DeleteOptions"));
      options.of("ListOptions").stream()
          .filter(p -> !p.name().equals("watch") && !p.name().equals("allowWatchBookmarks"))
          .forEach(parameters::add);
      operations.add(
          template,
          draft(
              "delete",
              "deleteCollection",
              "delete collection of " + kind(),
              "deletecollection",
              parameters,
              deleteOptions(),
              PathOperations.responses(META + "Status", 200)));
    }
  }

  private void addObjectOperations(PathTemplate template) {
    if (resource.supports("get")) {
      operations.add(
          template,
          draft(
              "get",
              "read",
              "read the specified " + kind(),
              "get",
              List.of(),
              Optional.empty(),
              PathOperations.responses(schema(), 200)));
    }
    if (resource.supports("update")) {
      operations.add(
          template,
          draft(
              "put",
              "replace",
              "replace the specified " + kind(),
              "put",
              options.of("CreateOptions"),
              Optional.of(Body.mandatory(schema(), List.of("*/*"))),
              PathOperations.responses(schema(), 200, 201)));
    }
    if (resource.supports("patch")) {
      operations.add(
          template,
          draft(
              "patch",
              "patch",
              "partially update the specified " + kind(),
              "patch",
              options.of("PatchOptions"),
              Optional.of(patchBody()),
              PathOperations.responses(schema(), 200, 201)));
    }
    if (resource.supports("delete")) {
      operations.add(
          template,
          draft(
              "delete",
              "delete",
              "delete " + OperationNames.withArticle(kind()),
              "delete",
              options.of("DeleteOptions"),
              deleteOptions(),
              PathOperations.responses(returnsDeleted ? schema() : META + "Status", 200, 202)));
    }
  }

  private Draft listDraft() {
    return listOrWatchDraft(
        "list",
        kind(),
        (resource.supports("watch") ? "list or watch" : "list") + " objects of kind " + kind(),
        "list",
        resource.schema().name() + "List");
  }

  private void addWatchList(PathTemplate template) {
    operations.add(
        new PathTemplate("watch/" + template.path(), template.idSuffix()), watchDraft("watchlist"));
  }

  private Draft watchDraft(String kubernetesAction) {
    boolean list = kubernetesAction.equals("watchlist");
    return listOrWatchDraft(
        "watch",
        list ? kind() + "List" : kind(),
        (list ? "watch individual changes to a list of " : "watch changes to an object of kind ")
            + kind()
            + ". deprecated: use the 'watch' parameter with a list operation instead"
            + (list ? "." : ", filtered to a single item with the 'fieldSelector' parameter."),
        kubernetesAction,
        META + "WatchEvent");
  }

  private Draft listOrWatchDraft(
      String idPrefix, String idNoun, String description, String kubernetesAction, String schema) {
    return new Draft(
        "get",
        idPrefix,
        idNoun,
        description,
        kubernetesAction,
        resource.kind(),
        kind(),
        options.of("ListOptions"),
        Optional.empty(),
        PathOperations.responses(schema, 200),
        LIST_OR_WATCH_TYPES,
        "");
  }

  private Draft draft(
      String method,
      String idPrefix,
      String description,
      String kubernetesAction,
      List<Parameter> parameters,
      Optional<Body> body,
      List<OperationResponse> responses) {
    return new Draft(
        method,
        idPrefix,
        kind(),
        description,
        kubernetesAction,
        resource.kind(),
        kind(),
        parameters,
        body,
        responses,
        MEDIA_TYPES,
        "");
  }

  static Body patchBody() {
    return Body.mandatory(META + "Patch", PATCH_TYPES);
  }

  private static Optional<Body> deleteOptions() {
    return Optional.of(Body.optional(META + "DeleteOptions", List.of("*/*")));
  }

  private String kind() {
    return resource.kind().kind();
  }

  private String schema() {
    return resource.schema().name();
  }
}
