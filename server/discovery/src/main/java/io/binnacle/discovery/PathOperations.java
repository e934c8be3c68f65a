package io.binnacle.discovery;

import io.binnacle.discovery.ApiOperation.Body;
import io.binnacle.discovery.ApiOperation.OperationResponse;
import io.binnacle.discovery.ApiOperation.Parameter;
import io.binnacle.spi.model.GroupVersionKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Collects the OpenAPI operations of a resource by path. Adds upstream's operationIds and the
/// parameters that all operations of a path have. Confined to one thread.
final class PathOperations {
  private static final Parameter PRETTY =
      Parameter.ofQuery(
          "pretty",
          "string",
          "If 'true', then the output is pretty printed. Defaults to 'false' unless the user-agent"
              + " indicates a browser or command-line HTTP tool (curl and wget).");
  private static final Parameter NAMESPACE =
      Parameter.ofPath("namespace", "object name and auth scope, such as for teams and projects");

  private final String group;
  private final String version;
  private final List<String> defaultConsumes;
  private final String root;
  private final Map<String, List<ApiOperation>> paths = new TreeMap<>();

  /// @param defaultConsumes the media types that operations without a body list as consumed
  PathOperations(String group, String version, List<String> defaultConsumes) {
    this.group = group;
    this.version = version;
    this.defaultConsumes = List.copyOf(defaultConsumes);
    this.root = (group.isEmpty() ? "/api/" : "/apis/" + group + "/") + version + "/";
  }

  /// Returns the operations of each path.
  Map<String, List<ApiOperation>> byPath() {
    return paths;
  }

  /// A path of the resource with placeholders, relative to its API group and version.
  ///
  /// @param idNoun the end of its operationIds, such as `Pod` or `PodStatus`
  /// @param kind the kind that its operations read or write
  record PathTemplate(String path, String idNoun, GroupVersionKind kind) {

    boolean hasNamespace() {
      return path.contains("{namespace}");
    }

    boolean hasName() {
      return path.contains("{name}");
    }

    PathTemplate withProxyPath() {
      return new PathTemplate(path + "/{path}", idNoun + "WithPath", kind);
    }
  }

  /// An operation before it is added to a path.
  ///
  /// @param idPrefix the beginning of its operationId, such as `read` or `deleteCollection`
  /// @param kubernetesAction the value of `x-kubernetes-action`
  record Draft(
      String method,
      String idPrefix,
      String description,
      String kubernetesAction,
      List<Parameter> parameters,
      Optional<Body> body,
      List<OperationResponse> responses,
      List<String> produces) {
    boolean connects() {
      return kubernetesAction.equals("connect");
    }
  }

  static List<OperationResponse> responses(String schema, int... statuses) {
    List<OperationResponse> responses = new ArrayList<>();
    for (int status : statuses) {
      String reason = status == 200 ? "OK" : status == 201 ? "Created" : "Accepted";
      responses.add(new OperationResponse(status, reason, schema));
    }
    responses.add(new OperationResponse(401, "Unauthorized", ""));
    return responses;
  }

  void add(PathTemplate template, Draft draft) {
    List<Parameter> parameters = new ArrayList<>(draft.parameters());
    if (!draft.connects()) {
      parameters.add(PRETTY);
    }
    if (template.hasName()) {
      parameters.add(Parameter.ofPath("name", "name of the " + template.kind().kind()));
    }
    if (template.hasNamespace()) {
      parameters.add(NAMESPACE);
    }
    if (template.path().endsWith("{path}")) {
      parameters.add(Parameter.ofPath("path", "path to the resource"));
    }
    parameters.sort(Comparator.comparing(Parameter::name).thenComparing(p -> !p.inPath()));
    String prefix = draft.idPrefix();
    // The group's name is inserted within `deleteCollection` and `connectGet`.
    int cut = prefix.startsWith("delete") ? 6 : prefix.startsWith("connect") ? 7 : prefix.length();
    String id =
        prefix.substring(0, cut)
            + OperationNames.groupName(group, version)
            + OperationNames.identifier(
                prefix.substring(cut)
                    + (template.hasNamespace() ? "Namespaced" : "")
                    + template.idNoun(),
                /* capitalized= */ true);
    paths
        .computeIfAbsent(root + template.path, path -> new ArrayList<>())
        .add(
            new ApiOperation(
                draft.method(),
                id,
                draft.description(),
                OperationNames.tag(group, version),
                draft.kubernetesAction(),
                Optional.of(template.kind()),
                parameters,
                draft.body(),
                draft.responses(),
                draft.body().map(Body::mediaTypes).orElse(defaultConsumes),
                draft.produces()));
  }
}
