package io.binnacle.kernel.defaults;

import static io.binnacle.kernel.defaults.BuiltInDefaults.isZero;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Sets those defaults in the core group that depend on other fields.
final class CoreDefaults {
  private static final String CORE = "io.k8s.api.core.v1.";
  private static final long CLIENT_IP_TIMEOUT_SECONDS = 10_800;

  private CoreDefaults() {}

  static Map<String, UnaryOperator<ObjectValue>> rules() {
    Map<String, UnaryOperator<ObjectValue>> rules = new HashMap<>();
    rules.put(CORE + "Service", CoreDefaults::withIpModes);
    rules.put(CORE + "ServiceSpec", CoreDefaults::withServiceSpecDefaults);
    rules.put(CORE + "ServicePort", CoreDefaults::withTargetPort);
    rules.put(CORE + "ReplicationController", CoreDefaults::withTemplateLabels);
    rules.put(CORE + "NodeSpec", CoreDefaults::withMatchingPodCidrs);
    rules.put(CORE + "NodeStatus", CoreDefaults::withAllocatable);
    rules.put(CORE + "PersistentVolume", CoreDefaults::withPersistentVolumeDefaults);
    rules.put(CORE + "LimitRangeItem", CoreDefaults::withContainerLimits);
    return rules;
  }

  /// Keeps `podCIDR` equal to the first item of `podCIDRs`; `podCIDR` takes precedence.
  private static ObjectValue withMatchingPodCidrs(ObjectValue spec) {
    String single = spec.text("podCIDR").orElse("");
    String first =
        spec.items("podCIDRs").stream()
            .findFirst()
            .flatMap(v -> v instanceof TextValue text ? Optional.of(text.text()) : Optional.empty())
            .orElse("");
    if (single.equals(first)) {
      return spec;
    }
    return single.isEmpty()
        ? spec.with("podCIDR", Value.of(first))
        : spec.with("podCIDRs", ListValue.of(Value.of(single)));
  }

  /// Sets a missing `allocatable` to `capacity`.
  private static ObjectValue withAllocatable(ObjectValue status) {
    Optional<Value> capacity = status.get("capacity");
    return capacity.isPresent() && !status.has("allocatable")
        ? status.with("allocatable", capacity.get())
        : status;
  }

  /// Sets defaults in the specification of a PersistentVolume. The specifications of volumes in
  /// VolumeAttachments have the same type, but not these defaults.
  private static ObjectValue withPersistentVolumeDefaults(ObjectValue volume) {
    ObjectValue spec = volume.object("spec").orElse(ObjectValue.empty());
    if (isZero(spec, "persistentVolumeReclaimPolicy")) {
      spec = spec.with("persistentVolumeReclaimPolicy", Value.of("Retain"));
    }
    if (!spec.has("volumeMode")) {
      spec = spec.with("volumeMode", Value.of("Filesystem"));
    }
    return volume.with("spec", spec);
  }

  /// Sets a missing `ipMode` of load balancer addresses to `VIP`.
  private static ObjectValue withIpModes(ObjectValue service) {
    List<Value> ingress = service.items("status", "loadBalancer", "ingress");
    if (ingress.isEmpty() || !service.text("spec", "type").orElse("").equals("LoadBalancer")) {
      return service;
    }
    ListValue defaulted =
        mapObjects(
            ingress,
            address ->
                isZero(address, "ip") || address.has("ipMode")
                    ? address
                    : address.with("ipMode", Value.of("VIP")));
    return service.withAt(defaulted, "status", "loadBalancer", "ingress");
  }

  private static ObjectValue withServiceSpecDefaults(ObjectValue spec) {
    ObjectValue result = spec;
    String type = spec.text("type").orElse("");
    boolean nodePortOrLoadBalancer = type.equals("NodePort") || type.equals("LoadBalancer");
    if (spec.text("sessionAffinity").orElse("").equals("ClientIP")
        && spec.integer("sessionAffinityConfig", "clientIP", "timeoutSeconds").isEmpty()) {
      result =
          result.withAt(
              Value.of(CLIENT_IP_TIMEOUT_SECONDS),
              "sessionAffinityConfig",
              "clientIP",
              "timeoutSeconds");
    }
    // `sessionAffinityConfig` is removed if there is no session affinity.
    if (result.text("sessionAffinity").orElse("").equals("None")) {
      result = result.without("sessionAffinityConfig");
    }
    boolean externallyAccessible =
        nodePortOrLoadBalancer
            || (type.equals("ClusterIP") && !spec.items("externalIPs").isEmpty());
    if (externallyAccessible && isZero(result, "externalTrafficPolicy")) {
      result = result.with("externalTrafficPolicy", Value.of("Cluster"));
    }
    if ((nodePortOrLoadBalancer || type.equals("ClusterIP"))
        && !result.has("internalTrafficPolicy")) {
      result = result.with("internalTrafficPolicy", Value.of("Cluster"));
    }
    if (type.equals("LoadBalancer") && !result.has("allocateLoadBalancerNodePorts")) {
      result = result.with("allocateLoadBalancerNodePorts", Value.of(true));
    }
    return result;
  }

  private static ObjectValue withTargetPort(ObjectValue port) {
    Optional<Value> number = port.get("port");
    return isZero(port, "targetPort") && number.isPresent()
        ? port.with("targetPort", number.get())
        : port;
  }

  /// Sets a missing selector and missing labels to the labels of the pod template.
  private static ObjectValue withTemplateLabels(ObjectValue controller) {
    Optional<ObjectValue> labels =
        controller.object("spec", "template", "metadata", "labels").filter(l -> !l.isEmpty());
    if (labels.isEmpty()) {
      return controller;
    }
    ObjectValue result = controller;
    if (controller.object("spec", "selector").orElse(ObjectValue.empty()).isEmpty()) {
      result = result.withAt(labels.get(), "spec", "selector");
    }
    if (controller.object("metadata", "labels").orElse(ObjectValue.empty()).isEmpty()) {
      result = result.withAt(labels.get(), "metadata", "labels");
    }
    return result;
  }

  /// Completes the default limits and requests of containers from `max` and `min`.
  private static ObjectValue withContainerLimits(ObjectValue item) {
    if (!item.text("type").orElse("").equals("Container")) {
      return item;
    }
    ObjectValue result = withMissingEntries(item, "default", "max");
    result = withMissingEntries(result, "defaultRequest", "default");
    return withMissingEntries(result, "defaultRequest", "min");
  }

  /// Adds entries of `source` that `target` lacks.
  private static ObjectValue withMissingEntries(ObjectValue item, String target, String source) {
    Optional<ObjectValue> from = item.object(source).filter(o -> !o.isEmpty());
    if (from.isEmpty()) {
      return item;
    }
    ObjectValue into = item.object(target).orElse(ObjectValue.empty());
    return item.with(target, MissingFields.add(into, from.get()));
  }

  /// Applies a change to every object in a list.
  static ListValue mapObjects(List<Value> items, UnaryOperator<ObjectValue> change) {
    List<Value> changed = new ArrayList<>(items.size());
    for (Value item : items) {
      changed.add(item instanceof ObjectValue object ? change.apply(object) : item);
    }
    return new ListValue(changed);
  }
}
