package io.binnacle.controllers.common.service;

import io.binnacle.controllers.common.SelectorIndex;
import io.binnacle.controllers.common.pod.PodsByLabel;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.MapView;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodIP;
import io.binnacle.views.core.v1.Service;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the pods that a Service selects, and the Services that select a pod. Thread-safe.
public final class ServicePods {
  private static final String HEADLESS = "service.kubernetes.io/headless";

  private final PodsByLabel pods;
  private final SelectorIndex<Service> servicesBySelector;

  public ServicePods(TypedInformer<Pod> pods, TypedInformer<Service> services) {
    this.pods = new PodsByLabel(pods);
    this.servicesBySelector = SelectorIndex.ofServices(services);
  }

  /// Whether a Service gets its endpoints from pods. Users create the endpoints of other Services
  /// themselves.
  public static boolean selectsPods(Service service) {
    return !service.spec().selector().isEmpty() && !service.spec().type().equals("ExternalName");
  }

  /// Adds a label to the endpoints of a headless Service, so that kube-proxy can ignore them, and
  /// removes it from others.
  public static MapView<String> labelHeadless(MapView<String> labels, Service service) {
    String address = service.spec().clusterIP();
    boolean isHeadless = address.isEmpty() || address.equals("None");
    return isHeadless ? labels.with(HEADLESS, "") : labels.without(HEADLESS);
  }

  /// Returns the pods that a Service selects.
  public List<Pod> podsOf(Service service) {
    MapView<String> labels = service.spec().selector();
    return pods.select(service.namespace(), labels, Selectors.ofLabels(labels));
  }

  /// Returns the Services to reconcile for a change of a pod. Users can observe the choice: each
  /// reconciliation reverts what they have written to Endpoints, and advances the [TriggerTimes].
  /// So as in Kubernetes, pods without an address count, and so does any update of a pod that is
  /// being deleted, but new labels count only for the Services that the pod joins or leaves.
  ///
  /// @param before the pod before the change; empty if it is new
  /// @param after the pod after the change; empty if it is deleted
  public Set<ObjectKey> affectedBy(Optional<Pod> before, Optional<Pod> after) {
    boolean affectsAll =
        after.filter(Pod::isBeingDeleted).isPresent()
            || !before.map(EndpointState::of).equals(after.map(EndpointState::of));
    if (before.map(Pod::labels).equals(after.map(Pod::labels))) {
      return affectsAll ? new LinkedHashSet<>(servicesOf(after.orElseThrow())) : Set.of();
    }
    List<ObjectKey> former = before.map(this::servicesOf).orElse(List.of());
    List<ObjectKey> current = after.map(this::servicesOf).orElse(List.of());
    Set<ObjectKey> services = new LinkedHashSet<>(former);
    services.addAll(current);
    if (!affectsAll) {
      services.removeIf(service -> former.contains(service) && current.contains(service));
    }
    return services;
  }

  /// Returns the Services that select a pod.
  public List<ObjectKey> servicesOf(Pod pod) {
    return servicesBySelector.selecting(pod).stream().map(Service::key).toList();
  }

  /// The parts of a pod that its endpoints depend on until its deletion begins. Kubelets often
  /// update other parts.
  private record EndpointState(
      String uid, List<PodIP> addresses, boolean isReady, boolean hasEnded) {
    static EndpointState of(Pod pod) {
      return new EndpointState(
          pod.uid(), pod.status().podIPs(), Pods.isReady(pod), Pods.hasEnded(pod));
    }
  }
}
