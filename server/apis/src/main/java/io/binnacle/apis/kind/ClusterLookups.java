package io.binnacle.apis.kind;

import io.binnacle.apis.allocation.AllocationSources;
import io.binnacle.apis.allocation.NodePortRange;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Looks up what strategies need to know besides the object that is written.
///
/// @param allocations the ranges and existing allocations of IP addresses and node ports for
///   Services
/// @param allowsAdminAccess returns whether the namespace of this name has the label that allows
///   admin access to devices
/// @param denialReason returns why a user is not authorized; empty when the user is authorized
/// @param newestObject returns an object as a resource serves it; empty if it does not exist
public record ClusterLookups(
    AllocationSources allocations,
    Predicate<String> allowsAdminAccess,
    Function<ResourceAccess, Optional<String>> denialReason,
    BiFunction<GroupVersionResource, ObjectKey, Optional<ObjectValue>> newestObject) {
  /// For the strategies in the catalog, which all servers of a process share. Writes use the
  /// strategies of their own server, so a lookup here is a bug and must not pass for an answer.
  public static final ClusterLookups UNBOUND =
      new ClusterLookups(
          new AllocationSources(
              List.of(),
              _ -> {
                throw unbound();
              },
              NodePortRange.DEFAULT,
              (_, _) -> {
                throw unbound();
              },
              () -> {
                throw unbound();
              }),
          _ -> {
            throw unbound();
          },
          _ -> {
            throw unbound();
          },
          (_, _) -> {
            throw unbound();
          });

  /// Returns the lookups of a dual-stack cluster without allocations, in which everything is
  /// allowed.
  public static ClusterLookups permissive(RandomGenerator random) {
    List<ServiceIpRange> ranges =
        List.of(ServiceIpRange.parse("10.96.0.0/12"), ServiceIpRange.parse("fd00::/108"));
    return new ClusterLookups(
        new AllocationSources(
            ranges.stream().map(ServiceIpRange::family).toList(),
            _ -> ranges,
            NodePortRange.DEFAULT,
            (_, _) -> false,
            random),
        _ -> true,
        _ -> Optional.empty(),
        (_, _) -> Optional.empty());
  }

  private static IllegalStateException unbound() {
    return new IllegalStateException("the strategy is not bound to a server");
  }
}
