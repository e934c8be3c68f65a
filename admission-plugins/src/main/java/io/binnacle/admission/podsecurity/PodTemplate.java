package io.binnacle.admission.podsecurity;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The specification of a pod, or of the pods that a controller creates.
///
/// @param annotations the annotations of the pods
/// @param spec their `PodSpec`
/// @param containers init containers, containers and ephemeral containers, in this order
record PodTemplate(ObjectValue annotations, ObjectValue spec, List<ObjectValue> containers) {
  private static final String SECURITY_CONTEXT = "securityContext";

  /// @param pod a pod, or a template with the same members
  static PodTemplate of(ObjectValue pod) {
    ObjectValue spec = pod.object("spec").orElse(ObjectValue.empty());
    return new PodTemplate(
        pod.object("metadata", "annotations").orElse(ObjectValue.empty()),
        spec,
        Stream.of("initContainers", "containers", "ephemeralContainers")
            .flatMap(field -> spec.objects(field).stream())
            .toList());
  }

  static String name(ObjectValue named) {
    return named.text("name").orElse("");
  }

  /// Returns a container's security context; an empty object if it has none.
  static ObjectValue securityContext(ObjectValue container) {
    return container.object(SECURITY_CONTEXT).orElse(ObjectValue.empty());
  }

  /// The security context of the pod; an empty object if it has none.
  ObjectValue securityContext() {
    return spec.object(SECURITY_CONTEXT).orElse(ObjectValue.empty());
  }

  /// Returns the security contexts of the pod and of its containers.
  Stream<ObjectValue> securityContexts() {
    return Stream.concat(
        Stream.of(securityContext()), containers.stream().map(PodTemplate::securityContext));
  }

  /// Returns the names of the containers that fulfil a condition.
  List<String> containersWith(Predicate<ObjectValue> condition) {
    return containers.stream().filter(condition).map(PodTemplate::name).toList();
  }

  boolean isForWindows() {
    return spec.hasTextAt("windows", "os", "name");
  }

  /// Whether the pod has a user namespace of its own, in which root is nobody on the node.
  boolean hasUserNamespace() {
    return spec.at("hostUsers").filter(Value.of(false)::equals).isPresent();
  }
}
