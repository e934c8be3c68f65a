package io.binnacle.apimachinery.client;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import java.util.List;

/// Builds the unescaped paths of the server's own API requests. Names often come from users, for
/// example in owner references, so each part must be exactly one path segment.
///
/// An invalid part fails with status 400 and client-go's message. It is not reported as 404,
/// because controllers delete things when an object is not found.
public final class ApiPath {
  private static final String ALL_OBJECTS = "/*/";

  private ApiPath() {}

  public static String of(List<String> segments) throws ApiFailure {
    StringBuilder path = new StringBuilder();
    for (String text : segments) {
      path.append(segment("path segment", text));
    }
    return path.toString();
  }

  /// @param namespace empty for a cluster-scoped resource, or for all namespaces
  public static String ofCollection(GroupVersionResource resource, String namespace)
      throws ApiFailure {
    return prefix(resource, namespace) + segment("resource", resource.resource());
  }

  /// @param subresource empty for the object itself
  public static String ofObject(GroupVersionResource resource, ObjectKey key, String subresource)
      throws ApiFailure {
    return ofCollection(resource, key.namespace())
        + segment("resource name", key.name())
        + (subresource.isEmpty() ? "" : segment("subresource", subresource));
  }

  /// Like [#ofCollection], but also accepts a resource of the form `RESOURCE/*/SUBRESOURCE`, with
  /// which the custom metrics API lists one metric of many objects.
  public static String ofList(GroupVersionResource resource, String namespace) throws ApiFailure {
    String name = resource.resource();
    int wildcard = name.indexOf(ALL_OBJECTS);
    if (wildcard < 0) {
      return ofCollection(resource, namespace);
    }
    return prefix(resource, namespace)
        + segment("resource", name.substring(0, wildcard))
        + "/*"
        + segment("subresource", name.substring(wildcard + ALL_OBJECTS.length()));
  }

  private static String prefix(GroupVersionResource resource, String namespace) throws ApiFailure {
    return (resource.group().isEmpty() ? "/api" : "/apis" + segment("group", resource.group()))
        + segment("version", resource.version())
        + (namespace.isEmpty() ? "" : "/namespaces" + segment("namespace", namespace));
  }

  private static String segment(String part, String text) throws ApiFailure {
    if (text.isEmpty()) {
      throw badRequest(part + " may not be empty");
    }
    List<String> errors = NameRules.pathSegment(text);
    if (!errors.isEmpty()) {
      throw badRequest(
          "invalid %s %s: [%s]".formatted(part, FieldError.quote(text), String.join(" ", errors)));
    }
    return "/" + text;
  }

  private static ApiFailure badRequest(String message) {
    return new ApiFailure(ErrorKind.CALLER, Status.failure(400, "BadRequest", message));
  }
}
