package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// The `paramRef` of a binding: names or selects the objects that are parameters of its policy.
/// Immutable and thread-safe.
///
/// @param name the name of the object; empty if `selector` selects objects
/// @param namespace the namespace of the objects; empty for that of the request
/// @param mustExist whether requests are denied if there is no such object
record ParameterReference(
    String name, String namespace, LabelSelector selector, boolean mustExist) {
  /// kube-apiserver reads parameters of these types from informers that drop `managedFields`.
  private static final String CLIENT_GO_TYPES = "io.k8s.api.";

  static ParameterReference of(ObjectValue reference) {
    return new ParameterReference(
        reference.text("name").orElse(""),
        reference.text("namespace").orElse(""),
        reference.object("selector").map(LabelSelector::of).orElse(LabelSelector.everything()),
        reference.text("parameterNotFoundAction").filter("Deny"::equals).isPresent());
  }

  /// Returns the parameters for a request; none if the policy does not apply without them.
  ///
  /// @param resource the resource of the parameters
  /// @param requestNamespace the namespace of the request; empty if it has none
  /// @throws SpiException with kube-apiserver's message when the reference does not fit the
  ///   resource or the request, or when a parameter must exist and does not
  List<ObjectValue> find(ResourceDefinition resource, String requestNamespace, ObjectReader objects)
      throws SpiException {
    if (!resource.isStored()) {
      throw new PolicyFailure(
          "paramKind kind `&ParamKind{APIVersion:"
              + resource.kind().apiVersion()
              + ",Kind:"
              + resource.kind().kind()
              + ",}` not yet synced to use for admission");
    }
    String from = "";
    if (resource.namespaced()) {
      from = namespace.isEmpty() ? requestNamespace : namespace;
      if (from.isEmpty()) {
        throw new PolicyFailure(
            "cannot use namespaced paramRef in policy binding that matches cluster-scoped"
                + " resources");
      }
    } else if (!namespace.isEmpty()) {
      throw new PolicyFailure(
          "paramRef.namespace must not be provided for a cluster-scoped `paramKind`");
    }
    List<ObjectValue> found =
        name.isEmpty()
            ? objects.list(resource.address(), from).stream().filter(selector::selects).toList()
            : objects.get(resource.address(), new ObjectKey(from, name)).stream().toList();
    if (found.isEmpty() && mustExist) {
      throw new PolicyFailure(
          "no params found for policy binding with `Deny` parameterNotFoundAction");
    }
    return resource.schema().name().startsWith(CLIENT_GO_TYPES)
        ? found.stream().map(object -> object.withoutAt("metadata", "managedFields")).toList()
        : found;
  }
}
