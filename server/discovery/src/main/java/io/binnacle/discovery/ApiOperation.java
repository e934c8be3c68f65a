package io.binnacle.discovery;

import io.binnacle.spi.model.GroupVersionKind;
import java.util.List;
import java.util.Optional;

/// An OpenAPI operation, independent of the version of OpenAPI in which it is written.
///
/// @param method the HTTP method, in lower case
/// @param id the operationId, after which generated clients name their methods:
///   `listCoreV1NamespacedPod`
/// @param description what the operation does
/// @param tag the group and version: `core_v1`
/// @param kubernetesAction the value of `x-kubernetes-action`; empty for operations without a kind,
///   such as discovery
/// @param kind the kind of the objects that the operation reads or writes
/// @param parameters the path and query parameters, by name
/// @param body the request body
/// @param responses the responses, by status
/// @param consumes the media types of requests, which OpenAPI 2 lists for operations without a body
///   too
/// @param produces the media types of the responses
record ApiOperation(
    String method,
    String id,
    String description,
    String tag,
    String kubernetesAction,
    Optional<GroupVersionKind> kind,
    List<Parameter> parameters,
    Optional<Body> body,
    List<OperationResponse> responses,
    List<String> consumes,
    List<String> produces) {
  ApiOperation {
    parameters = List.copyOf(parameters);
    responses = List.copyOf(responses);
    consumes = List.copyOf(consumes);
    produces = List.copyOf(produces);
  }

  /// A path or query parameter.
  ///
  /// @param type the OpenAPI type
  record Parameter(String name, boolean inPath, String type, String description) {
    static Parameter ofPath(String name, String description) {
      return new Parameter(name, /* inPath= */ true, "string", description);
    }

    static Parameter ofQuery(String name, String type, String description) {
      return new Parameter(name, /* inPath= */ false, type, description);
    }
  }

  /// A request body.
  ///
  /// @param schema the name of its schema
  record Body(String schema, List<String> mediaTypes, boolean required) {
    static Body mandatory(String schema, List<String> mediaTypes) {
      return new Body(schema, mediaTypes, /* required= */ true);
    }

    static Body optional(String schema, List<String> mediaTypes) {
      return new Body(schema, mediaTypes, /* required= */ false);
    }
  }

  /// A response.
  ///
  /// @param schema the name of its schema; `string` for text; empty for none
  record OperationResponse(int status, String description, String schema) {}
}
