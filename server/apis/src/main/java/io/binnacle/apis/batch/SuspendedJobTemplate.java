package io.binnacle.apis.batch;

import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// Copies the fields of a pod template that may change in a suspended Job, so that the rest can be
/// compared. Pure.
final class SuspendedJobTemplate {
  private SuspendedJobTemplate() {}

  /// Returns the pod template with the scheduling directives of another one.
  static ObjectValue withSchedulingOf(ObjectValue template, ObjectValue other) {
    ObjectValue pod = template.object("spec").orElse(ObjectValue.empty());
    ObjectValue otherPod = other.object("spec").orElse(ObjectValue.empty());
    for (String name : List.of("nodeSelector", "tolerations", "schedulingGates")) {
      pod = ObjectValues.copyMember(pod, otherPod, name);
    }
    ObjectValue affinity = pod.object("affinity").orElse(ObjectValue.empty());
    affinity =
        ObjectValues.copyMember(
            affinity, otherPod.object("affinity").orElse(ObjectValue.empty()), "nodeAffinity");
    pod =
        affinity.isEmpty() && !otherPod.has("affinity")
            ? pod.without("affinity")
            : pod.with("affinity", affinity);
    ObjectValue metadata = template.object("metadata").orElse(ObjectValue.empty());
    ObjectValue otherMetadata = other.object("metadata").orElse(ObjectValue.empty());
    for (String name : List.of("labels", "annotations")) {
      metadata = ObjectValues.copyMember(metadata, otherMetadata, name);
    }
    return template.with("metadata", metadata).with("spec", pod);
  }

  /// Returns the pod specification with the container resources of another one.
  static ObjectValue withResourcesOf(ObjectValue pod, ObjectValue other) {
    ObjectValue result = pod;
    for (String list : List.of("containers", "initContainers")) {
      List<Value> items = pod.items(list);
      List<Value> otherItems = other.items(list);
      if (items.isEmpty() || items.size() != otherItems.size()) {
        continue;
      }
      List<Value> containers = new ArrayList<>();
      for (int i = 0; i < items.size(); i++) {
        ObjectValue container = (ObjectValue) items.get(i);
        ObjectValue otherContainer = (ObjectValue) otherItems.get(i);
        boolean same = container.text("name").equals(otherContainer.text("name"));
        containers.add(
            same ? ObjectValues.copyMember(container, otherContainer, "resources") : container);
      }
      result = result.with(list, new ListValue(containers));
    }
    return result;
  }
}
