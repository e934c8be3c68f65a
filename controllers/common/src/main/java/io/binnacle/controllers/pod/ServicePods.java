package io.binnacle.controllers.pod;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Finds the pods that a Service selects, and the Services that select a pod. Thread-safe.
public final class ServicePods {
  public static final GroupVersionResource SERVICES = GroupVersionResource.core("services");

  private static final String HEADLESS = "service.kubernetes.io/headless";

  /// One label is enough to find the few Services that can select a pod.
  private static final Function<ObjectValue, List<String>> FIRST_SELECTED_LABEL =
      ServicePods::firstSelectedLabel;

  private final PodsByLabel pods;
  private final Informer.Index servicesByLabel;

  public ServicePods(Informer pods, Informer services) {
    this.pods = new PodsByLabel(pods);
    this.servicesByLabel = services.index(FIRST_SELECTED_LABEL);
  }

  private static List<String> firstSelectedLabel(ObjectValue service) {
    return PodsByLabel.indexValues(ObjectMeta.namespace(service), selector(service)).stream()
        .limit(1)
        .toList();
  }

  private static ObjectValue selector(ObjectValue service) {
    return service.object("spec", "selector").orElse(ObjectValue.empty());
  }

  /// Whether a Service gets its endpoints from pods. Users create the endpoints of other Services
  /// themselves.
  public static boolean selectsPods(ObjectValue service) {
    return !selector(service).isEmpty() && !service.hasTextAt("ExternalName", "spec", "type");
  }

  /// Adds a label to the endpoints of a headless Service, so that kube-proxy can ignore them, and
  /// removes it from others.
  public static ObjectValue labelHeadless(ObjectValue labels, ObjectValue service) {
    boolean isHeadless =
        service
            .text("spec", "clusterIP")
            .filter(address -> !address.isEmpty() && !address.equals("None"))
            .isEmpty();
    return isHeadless ? labels.with(HEADLESS, Value.of("")) : labels.without(HEADLESS);
  }

  /// Returns the pods that a Service selects.
  public List<ObjectValue> podsOf(ObjectValue service) {
    ObjectValue labels = selector(service);
    return pods.select(ObjectMeta.namespace(service), labels, LabelSelector.ofLabels(labels));
  }

  /// Returns the Services whose endpoints change with a pod.
  ///
  /// @param before the pod before the change; empty if it is new
  /// @param after the pod after the change; empty if it is deleted
  public Set<ObjectKey> affectedBy(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    if (before.map(EndpointState::of).equals(after.map(EndpointState::of))) {
      return Set.of();
    }
    Set<ObjectKey> services = new LinkedHashSet<>();
    before.ifPresent(pod -> services.addAll(servicesOf(pod)));
    after.ifPresent(pod -> services.addAll(servicesOf(pod)));
    return services;
  }

  /// Returns the Services that select a pod.
  public List<ObjectKey> servicesOf(ObjectValue pod) {
    return PodsByLabel.indexValues(ObjectMeta.namespace(pod), ObjectMeta.labels(pod)).stream()
        .flatMap(label -> servicesByLabel.get(label).stream())
        .filter(service -> LabelSelector.ofLabels(selector(service)).selects(pod))
        .map(ObjectMeta::key)
        .toList();
  }

  /// The parts of a pod that the endpoints of Services depend on. Kubelets often update other
  /// parts.
  private record EndpointState(
      String uid,
      ObjectValue labels,
      List<Value> addresses,
      boolean isReady,
      boolean isBeingDeleted,
      boolean hasEnded) {
    static EndpointState of(ObjectValue pod) {
      return new EndpointState(
          ObjectMeta.uid(pod),
          ObjectMeta.labels(pod),
          pod.items("status", "podIPs"),
          Pods.isReady(pod),
          ObjectMeta.isBeingDeleted(pod),
          Pods.hasEnded(pod));
    }
  }
}
