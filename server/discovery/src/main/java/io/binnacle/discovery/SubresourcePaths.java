package io.binnacle.discovery;

import io.binnacle.discovery.ApiOperation.Body;
import io.binnacle.discovery.ApiOperation.Parameter;
import io.binnacle.discovery.PathOperations.Draft;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.resource.SubresourceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Creates the OpenAPI operations of a subresource. Operations that connect to a container, a node
/// or a service have query parameters instead of a body.
final class SubresourcePaths {
  private static final List<String> PROXY_METHODS =
      List.of("delete", "get", "head", "options", "patch", "post", "put");

  private final ResourceDefinition resource;
  private final SubresourceDefinition subresource;
  private final OptionParameters options;
  private final SubresourceSchemas subresourceSchemas;

  SubresourcePaths(
      ResourceDefinition resource,
      SubresourceDefinition subresource,
      OptionParameters options,
      SubresourceSchemas subresourceSchemas) {
    this.resource = resource;
    this.subresource = subresource;
    this.options = options;
    this.subresourceSchemas = subresourceSchemas;
  }

  List<Draft> drafts() {
    List<Draft> drafts = new ArrayList<>();
    if (subresource.kind().kind().endsWith("Options")) {
      boolean proxy = subresource.name().equals("proxy");
      List<String> methods = proxy ? PROXY_METHODS : List.of("get", "post");
      methods.forEach(method -> drafts.add(connect(method, "")));
      if (proxy) {
        methods.forEach(method -> drafts.add(connect(method, "/{path}")));
      }
      return drafts;
    }
    String name = subresource.name();
    String specified = name + " of the specified " + kind();
    if (subresource.verbs().contains("get")) {
      drafts.add(read("read " + specified));
    }
    if (subresource.verbs().contains("update")) {
      drafts.add(write("put", "replace", "replace " + specified, "CreateOptions", body()));
    }
    if (subresource.verbs().contains("patch")) {
      drafts.add(
          write(
              "patch",
              "patch",
              "partially update " + specified,
              "PatchOptions",
              ResourcePaths.patchBody()));
    }
    if (subresource.verbs().contains("create")) {
      drafts.add(
          write(
              "post",
              "create",
              "create " + name + " of " + OperationNames.withArticle(kind()),
              "CreateOptions",
              body()));
    }
    return drafts;
  }

  private Draft connect(String method, String pathSuffix) {
    return new Draft(
        method,
        "connect" + OperationNames.capitalize(method),
        idNoun(),
        "connect "
            + method.toUpperCase(Locale.ROOT)
            + " requests to "
            + subresource.name()
            + " of "
            + kind(),
        "connect",
        subresource.kind(),
        subresource.kind().kind(),
        options.of(subresource.kind().kind()),
        Optional.empty(),
        PathOperations.responses("string", 200),
        List.of("*/*"),
        pathSuffix);
  }

  private Draft read(String description) {
    boolean log = subresource.name().equals("log");
    List<String> produces = new ArrayList<>();
    if (log) {
      produces.add("text/plain");
    }
    produces.addAll(ResourcePaths.MEDIA_TYPES);
    List<Parameter> parameters = log ? options.of("PodLogOptions") : List.of();
    return draft(
        "get",
        "read",
        description,
        parameters,
        Optional.empty(),
        PathOperations.responses(log ? "string" : schema(), 200),
        produces);
  }

  private Draft write(
      String method, String idPrefix, String description, String optionSet, Body body) {
    int[] statuses = method.equals("post") ? new int[] {200, 201, 202} : new int[] {200, 201};
    return draft(
        method,
        idPrefix,
        description,
        options.of(optionSet),
        Optional.of(body),
        PathOperations.responses(schema(), statuses),
        ResourcePaths.MEDIA_TYPES);
  }

  private Draft draft(
      String method,
      String idPrefix,
      String description,
      List<Parameter> parameters,
      Optional<Body> body,
      List<ApiOperation.OperationResponse> responses,
      List<String> produces) {
    return new Draft(
        method,
        idPrefix,
        idNoun(),
        description,
        method,
        subresource.kind(),
        subresource.kind().kind(),
        parameters,
        body,
        responses,
        produces,
        "");
  }

  private Body body() {
    return Body.mandatory(schema(), List.of("*/*"));
  }

  private String schema() {
    return subresourceSchemas.nameOf(subresource.kind(), resource);
  }

  private String idNoun() {
    return kind() + OperationNames.capitalize(subresource.name());
  }

  private String kind() {
    return resource.kind().kind();
  }
}
