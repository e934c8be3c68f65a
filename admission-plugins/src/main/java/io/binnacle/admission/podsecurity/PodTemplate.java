package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.AdmissionRequests.allContainers;

import io.binnacle.views.MapView;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.core.v1.SecurityContext;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The specification of a pod, or of the pods that a controller creates.
///
/// @param annotations the annotations of the pods
/// @param spec their `PodSpec`
/// @param containers init containers, containers and ephemeral containers, in this order
record PodTemplate(MapView<String> annotations, PodSpec spec, List<Container> containers) {
  /// @param pod a pod, or the view of a template as one
  static PodTemplate of(Pod pod) {
    return new PodTemplate(pod.annotations(), pod.spec(), allContainers(pod.spec()));
  }

  /// Returns the pod's security context, for the fields that it shares with a container's.
  SecurityContext securityContext() {
    return SecurityContext.of(spec.securityContext().json());
  }

  /// Returns the security contexts of the pod and of its containers.
  Stream<SecurityContext> securityContexts() {
    return Stream.concat(
        Stream.of(securityContext()), containers.stream().map(Container::securityContext));
  }

  /// Returns the names of the containers that fulfil a condition.
  List<String> containersWith(Predicate<Container> condition) {
    return containers.stream().filter(condition).map(Container::name).toList();
  }

  boolean isForWindows() {
    return spec.os().name().equals("windows");
  }

  /// Whether the pod has a user namespace of its own, in which root is nobody on the node.
  boolean hasUserNamespace() {
    return !spec.hostUsers().orElse(true);
  }
}
