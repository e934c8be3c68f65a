package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.UtilizationShape;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// A `scoringStrategy`, which scores nodes by how much of their resources is in use.
///
/// @param resources the resources that count
/// @param ignoresZero whether a resource with the score 0 does not count
public record ResourceScore(List<Weighted> resources, UtilizationShape shape, boolean ignoresZero) {
  /// A resource with its weight in the score.
  ///
  /// @param usesNonZeroRequests whether containers without requests count with a default amount
  /// @param isScalar whether the resource is ignored for pods that do not request it
  record Weighted(String name, boolean usesNonZeroRequests, boolean isScalar, int weight) {
    static Weighted of(String resource, int weight) {
      return new Weighted(
          resource,
          resource.equals(Resources.CPU) || resource.equals(Resources.MEMORY),
          Resources.isScalar(resource),
          weight);
    }
  }

  /// Prefers nodes with much free CPU and memory.
  public static final ResourceScore LEAST_ALLOCATED = of(ObjectValue.empty());

  /// Parses a `scoringStrategy`.
  public static ResourceScore of(ObjectValue strategy) {
    List<Weighted> resources =
        strategy.objects("resources").stream()
            .map(
                resource ->
                    Weighted.of(
                        resource.text("name").orElse(""),
                        Math.max(1, resource.integer("weight").orElse(0L).intValue())))
            .toList();
    UtilizationShape shape =
        switch (strategy.text("type").orElse("LeastAllocated")) {
          case "MostAllocated" -> UtilizationShape.PREFERS_USED;
          case "RequestedToCapacityRatio" ->
              UtilizationShape.of(strategy.objects("requestedToCapacityRatio", "shape"));
          default -> UtilizationShape.PREFERS_FREE;
        };
    return new ResourceScore(
        resources.isEmpty()
            ? List.of(Weighted.of(Resources.CPU, 1), Weighted.of(Resources.MEMORY, 1))
            : resources,
        shape,
        strategy.hasTextAt("RequestedToCapacityRatio", "type"));
  }

  /// Whether the score may depend on the devices of DeviceClasses.
  boolean mayCountDevices(Resources requests) {
    return !requests.others().isEmpty() && resources.stream().anyMatch(Weighted::isScalar);
  }

  /// Returns the weighted mean of the scores of the resources, as if a pod with these requests was
  /// on the node.
  long score(Resources requests, Resources nonZeroRequests, NodeInfo node, DeviceCounter devices) {
    long sum = 0;
    long weights = 0;
    for (Weighted weighted : resources) {
      String name = weighted.name();
      boolean usesNonZeroRequests = weighted.usesNonZeroRequests();
      long allocatable = node.node().allocatable().get(name);
      long requested = (usesNonZeroRequests ? nonZeroRequests : requests).get(name);
      if (requested == 0 && weighted.isScalar()) {
        continue;
      }
      long used = (usesNonZeroRequests ? node.nonZeroRequested() : node.requested()).get(name);
      if (allocatable == 0 && weighted.isScalar()) {
        DeviceCounter.Count count = devices.count(name, node.node());
        allocatable = count.total();
        used = count.allocated();
      }
      if (allocatable == 0) {
        continue;
      }
      long score = score(used + requested, allocatable);
      if (score > 0 || !ignoresZero) {
        sum += score * weighted.weight();
        weights += weighted.weight();
      }
    }
    if (weights == 0) {
      return 0;
    }
    return ignoresZero ? Math.round((double) sum / weights) : sum / weights;
  }

  private long score(long used, long allocatable) {
    long capped = Math.min(used, allocatable);
    if (!ignoresZero) {
      // `LeastAllocated` and `MostAllocated`: the score is proportional to the free or the used
      // share, without rounding to whole percents.
      boolean prefersFree = shape.equals(UtilizationShape.PREFERS_FREE);
      long counted = prefersFree ? allocatable - capped : capped;
      return counted * NodeScorer.MAX_SCORE / allocatable;
    }
    return shape.score(capped, allocatable);
  }
}
