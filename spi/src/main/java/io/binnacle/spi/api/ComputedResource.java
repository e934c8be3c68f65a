package io.binnacle.spi.api;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// A resource whose objects a plugin computes for each request. The server does not store them, and
/// clients cannot watch them. Implement at least one of [Getter], [Lister] and [Creator].
/// [ApiHandler] describes threads and errors.
///
/// The server sets `apiVersion` and `kind` in each result, and the request's namespace if the
/// result has none. It sets defaults, removes the fields that the schema lacks, and validates the
/// rest. Columns can also read the removed fields, so a cell need not be part of the object.
///
/// ```java
/// record Greetings() implements ComputedResource.Getter {
///   public String definition() {
///     return """
///         group: example.com
///         scope: Cluster
///         names: {kind: Greeting, plural: greetings}
///         versions:
///         - name: v1
///           additionalPrinterColumns: [{name: Text, type: string, jsonPath: .text}]
///           schema:
///             openAPIV3Schema: {type: object, properties: {text: {type: string}}}
///         """;
///   }
///
///   public Optional<ObjectValue> get(ApiRequest request, String name) {
///     ObjectValue greeting = ObjectValue.of("text", Value.of("Hello, " + request.user().name()));
///     return Optional.of(greeting.withAt(Value.of(name), "metadata", "name"));
///   }
/// }
/// ```
public interface ComputedResource extends ApiHandler {

  /// Returns the `spec` of a CustomResourceDefinition in YAML or JSON, without `served`, `storage`,
  /// `subresources` and `conversion`. The group must not be one of Kubernetes' built-in groups.
  ///
  /// Responses are JSON or YAML. For protobuf too, give every property of the schema its field
  /// number as `x-protobuf-field`; `metadata` has the number 1. Strings with the format
  /// `date-time`, `duration` or `quantity` are then encoded as Kubernetes' messages for these.
  String definition();

  /// Supports the verb `get`.
  interface Getter extends ComputedResource {
    /// Returns the object with this name; empty for status 404.
    Optional<ObjectValue> get(ApiRequest request, String name)
        throws SpiException, InterruptedException;
  }

  /// Supports the verbs `list` and `get`.
  interface Lister extends Getter {
    /// Returns the objects of the request's namespace, each with its name. The server drops those
    /// of other namespaces, applies the selectors, and sorts the rest. It returns them as one page.
    List<ObjectValue> list(ApiRequest request) throws SpiException, InterruptedException;

    /// Searches the result of [#list]. Override it if that is too slow.
    @Override
    default Optional<ObjectValue> get(ApiRequest request, String name)
        throws SpiException, InterruptedException {
      String namespace = request.namespace();
      return list(request).stream()
          .filter(object -> object.hasTextAt(name, "metadata", "name"))
          .filter(
              object -> object.text("metadata", "namespace").orElse(namespace).equals(namespace))
          .findFirst();
    }
  }

  /// Supports the verb `create`, as Kubernetes' reviews do.
  interface Creator extends ComputedResource {
    /// Returns the response to a submitted object. See [#supportsDryRun].
    ///
    /// @param object has its defaults, and has passed admission and the schema. It may have no name
    ObjectValue create(ApiRequest request, ObjectValue object)
        throws SpiException, InterruptedException;
  }
}
