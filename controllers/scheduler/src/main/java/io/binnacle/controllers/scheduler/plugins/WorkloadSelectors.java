package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Finds the selectors of the Services and of the controller of a pod, which select the pods of the
/// same application.
///
/// @param services the Services by one of the labels that they select
/// @param controllers the informers of the controllers by their kinds
public record WorkloadSelectors(Informer.Index services, Map<String, Informer> controllers) {
  /// The namespace of a Service and the first label that it selects.
  private static final Function<ObjectValue, List<String>> FIRST_LABEL =
      WorkloadSelectors::firstLabel;

  public static WorkloadSelectors of(PluginContext context) {
    return new WorkloadSelectors(
        context.informer(GroupVersionResource.core("services")).index(FIRST_LABEL),
        Map.of(
            "v1/ReplicationController",
            context.informer(GroupVersionResource.core("replicationcontrollers")),
            "apps/v1/ReplicaSet",
            context.informer(new GroupVersionResource("apps", "v1", "replicasets")),
            "apps/v1/StatefulSet",
            context.informer(new GroupVersionResource("apps", "v1", "statefulsets"))));
  }

  private static List<String> firstLabel(ObjectValue service) {
    return service
        .object("spec", "selector")
        .filter(selector -> !selector.isEmpty())
        .map(selector -> labelKey(ObjectMeta.namespace(service), selector, 0))
        .stream()
        .toList();
  }

  private static String labelKey(String namespace, ObjectValue labels, int position) {
    return namespace + "/" + labels.nameAt(position) + "=" + labels.valueAt(position);
  }

  /// Returns selectors that must all match; an empty list if the pod has neither.
  List<LabelSelector> of(PodInfo pod) {
    List<LabelSelector> selectors = new ArrayList<>();
    for (int i = 0; i < pod.labels().size(); i++) {
      for (ObjectValue service : services.get(labelKey(pod.namespace(), pod.labels(), i))) {
        LabelSelector selector =
            LabelSelector.ofLabels(service.object("spec", "selector").orElse(ObjectValue.empty()));
        if (selector.matches(pod.labels())) {
          selectors.add(selector);
        }
      }
    }
    OwnerReference.controllerOf(pod.object())
        .flatMap(owner -> selectorOf(owner, pod.namespace()))
        .filter(selector -> !selector.isEmpty())
        .ifPresent(selectors::add);
    return selectors;
  }

  private Optional<LabelSelector> selectorOf(OwnerReference owner, String namespace) {
    Informer informer = controllers.get(owner.kind().apiVersion() + "/" + owner.kind().kind());
    if (informer == null) {
      return Optional.empty();
    }
    boolean hasPlainLabels = owner.kind().kind().equals("ReplicationController");
    return informer
        .get(new ObjectKey(namespace, owner.name()))
        .flatMap(controller -> controller.object("spec", "selector"))
        .map(
            selector ->
                hasPlainLabels
                    ? LabelSelector.ofLabels(selector)
                    : LabelSelector.of(Optional.of(selector)));
  }
}
