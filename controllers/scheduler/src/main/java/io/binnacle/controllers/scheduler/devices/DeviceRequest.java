package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// One way to satisfy a request of a ResourceClaim: its `exactly`, or an entry of its
/// `firstAvailable`.
///
/// @param parent the name of the request
/// @param name the name in the allocation: `parent`, or `parent/subrequest`
/// @param preference the score of the entry: higher for earlier entries, and 0 for `exactly`
/// @param spec the fields that both forms have in common
/// @param constraints those of the claim's constraints that apply
record DeviceRequest(
    ObjectKey claim,
    String parent,
    String name,
    int preference,
    ObjectValue spec,
    List<DeviceConstraint> constraints) {
  private static final int MAX_SUBREQUESTS = 8;

  /// Returns the alternatives for each request of a claim, the preferred one first.
  static List<List<DeviceRequest>> allOf(ObjectValue claim) {
    return claim.objects("spec", "devices", "requests").stream()
        .map(request -> alternatives(claim, request))
        .toList();
  }

  private static List<DeviceRequest> alternatives(ObjectValue claim, ObjectValue request) {
    String parent = request.text("name").orElse("");
    List<DeviceRequest> alternatives = new ArrayList<>();
    request
        .object("exactly")
        .ifPresent(spec -> alternatives.add(of(claim, parent, parent, 0, spec)));
    for (ObjectValue spec : request.objects("firstAvailable")) {
      String name = parent + "/" + spec.text("name").orElse("");
      alternatives.add(of(claim, parent, name, MAX_SUBREQUESTS - alternatives.size(), spec));
    }
    return List.copyOf(alternatives);
  }

  private static DeviceRequest of(
      ObjectValue claim, String parent, String name, int preference, ObjectValue spec) {
    List<DeviceConstraint> constraints = new ArrayList<>();
    List<ObjectValue> all = claim.objects("spec", "devices", "constraints");
    for (int i = 0; i < all.size(); i++) {
      if (appliesTo(all.get(i), parent, name)) {
        constraints.add(DeviceConstraint.of(i, all.get(i)));
      }
    }
    return new DeviceRequest(
        ObjectMeta.key(claim), parent, name, preference, spec, List.copyOf(constraints));
  }

  private static boolean appliesTo(ObjectValue entry, String parent, String name) {
    List<String> requests = entry.texts("requests");
    return requests.isEmpty() || requests.contains(parent) || requests.contains(name);
  }

  /// Whether an entry of the claim's `config` applies to this request.
  boolean uses(ObjectValue config) {
    return appliesTo(config, parent, name);
  }

  String className() {
    return spec.text("deviceClassName").orElse("");
  }

  boolean wantsAll() {
    return spec.hasTextAt("All", "allocationMode");
  }

  /// Returns the number of devices, unless the request [#wantsAll].
  long count() {
    return spec.integer("count").orElse(1L);
  }

  boolean hasAdminAccess() {
    return spec.flag("adminAccess");
  }

  ResourceList capacity() {
    return ResourceList.at(spec, "capacity", "requests");
  }

  boolean tolerates(Device device) {
    List<Toleration> tolerations =
        spec.objects("tolerations").stream().map(Toleration::parse).toList();
    return Toleration.matching(device.taints(), tolerations).isPresent();
  }

  /// Returns the exception for a request that can be neither satisfied nor rejected.
  SchedulingException failure(String reason) {
    return new SchedulingException("claim %s, request %s: %s".formatted(claim, name, reason));
  }
}
