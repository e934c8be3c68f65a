package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.resource.v1.DeviceSubRequest;
import io.binnacle.views.resource.v1.DeviceToleration;
import io.binnacle.views.resource.v1.ExactDeviceRequest;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One way to satisfy a request of a ResourceClaim: its `exactly`, or an entry of its
/// `firstAvailable`.
///
/// @param claimIndex the position of the claim among those that are allocated together
/// @param parent the name of the request
/// @param name the name in the allocation: `parent`, or `parent/subrequest`
/// @param preference the score of the entry: higher for earlier entries, and 0 for `exactly`
/// @param spec the fields that both forms have in common
/// @param constraints those of the claim's constraints that apply
record DeviceRequest(
    ObjectKey claim,
    int claimIndex,
    String parent,
    String name,
    int preference,
    ExactDeviceRequest spec,
    List<DeviceConstraint> constraints) {
  private static final int MAX_SUBREQUESTS = 8;

  /// Returns the alternatives for each request of a claim, the preferred one first.
  static List<List<DeviceRequest>> allOf(ResourceClaim claim, int claimIndex) {
    List<List<DeviceRequest>> all = new ArrayList<>();
    for (var request : claim.spec().devices().requests()) {
      String parent = request.name();
      List<DeviceRequest> alternatives = new ArrayList<>();
      if (request.exactly().isPresent()) {
        alternatives.add(of(claim, claimIndex, parent, parent, 0, request.exactly()));
      }
      for (DeviceSubRequest entry : request.firstAvailable()) {
        int preference = MAX_SUBREQUESTS - alternatives.size();
        ExactDeviceRequest spec = ExactDeviceRequest.of(entry.json());
        alternatives.add(
            of(claim, claimIndex, parent, parent + "/" + entry.name(), preference, spec));
      }
      all.add(List.copyOf(alternatives));
    }
    return all;
  }

  private static DeviceRequest of(
      ResourceClaim claim,
      int claimIndex,
      String parent,
      String name,
      int preference,
      ExactDeviceRequest spec) {
    List<DeviceConstraint> constraints = new ArrayList<>();
    var all = claim.spec().devices().constraints();
    for (int i = 0; i < all.size(); i++) {
      var constraint = all.get(i);
      if (appliesTo(constraint.requests(), parent, name)) {
        Optional<String> distinct = constraint.distinctAttribute();
        String attribute = distinct.or(constraint::matchAttribute).orElse("");
        constraints.add(new DeviceConstraint(i, attribute, distinct.isPresent()));
      }
    }
    return new DeviceRequest(
        claim.key(), claimIndex, parent, name, preference, spec, List.copyOf(constraints));
  }

  private static boolean appliesTo(List<String> requests, String parent, String name) {
    return requests.isEmpty() || requests.contains(parent) || requests.contains(name);
  }

  /// Whether the `requests` of a configuration include this request. An empty list includes all.
  boolean isIn(List<String> requests) {
    return appliesTo(requests, parent, name);
  }

  String className() {
    return spec.deviceClassName();
  }

  boolean wantsAll() {
    return spec.allocationMode().equals("All");
  }

  /// Returns the number of devices, unless the request [#wantsAll].
  long count() {
    return spec.count() == 0 ? 1 : spec.count();
  }

  boolean hasAdminAccess() {
    return spec.adminAccess().orElse(false);
  }

  ResourceList capacity() {
    return ResourceList.of(spec.capacity().requests());
  }

  boolean tolerates(Device device) {
    List<Toleration> tolerations =
        spec.tolerations().stream().map(DeviceToleration::json).map(Toleration::parse).toList();
    return Toleration.matching(device.taints(), tolerations).isPresent();
  }

  /// Returns the exception for a request that can be neither satisfied nor rejected.
  SchedulingException failure(String reason) {
    return new SchedulingException("claim %s, request %s: %s".formatted(claim, name, reason));
  }
}
