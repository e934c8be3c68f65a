package io.binnacle.apis.core.podspec;

import io.binnacle.apis.defaults.MissingFields;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.spi.value.ObjectValue;
import java.util.function.Predicate;

/// Completes the `resources` of a pod as a whole. Limits of huge pages are the sum of the
/// containers' limits; requests are the sum of the containers' requests, or else the limits.
final class PodLevelResources {
  private static final String HUGE_PAGES = "hugepages-";

  private PodLevelResources() {}

  /// Returns the specification of a pod with complete pod-level resources.
  static ObjectValue complete(ObjectValue spec) {
    return spec.object("resources").isPresent() ? withRequests(withHugePages(spec)) : spec;
  }

  private static ObjectValue withHugePages(ObjectValue spec) {
    ObjectValue limits = podLevelAmounts(spec, "limits");
    ObjectValue requests = podLevelAmounts(spec, "requests");
    if (limits.isEmpty() && requests.isEmpty()) {
      return spec;
    }
    return withMissingAmounts(
        spec,
        "limits",
        limits,
        PodResources.ofContainers(spec, "limits").toValue(),
        name -> name.startsWith(HUGE_PAGES) && !requests.has(name));
  }

  private static ObjectValue withRequests(ObjectValue spec) {
    ObjectValue limits = podLevelAmounts(spec, "limits");
    if (limits.isEmpty()) {
      return spec;
    }
    ObjectValue withContainerRequests =
        withMissingAmounts(
            spec,
            "requests",
            podLevelAmounts(spec, "requests"),
            PodResources.ofContainers(spec, "requests").toValue(),
            name -> name.equals("cpu") || name.equals("memory"));
    return withMissingAmounts(
        withContainerRequests,
        "requests",
        podLevelAmounts(withContainerRequests, "requests"),
        limits,
        name -> name.equals("cpu") || name.equals("memory") || name.startsWith(HUGE_PAGES));
  }

  private static ObjectValue podLevelAmounts(ObjectValue spec, String kind) {
    return spec.object("resources", kind).orElse(ObjectValue.empty());
  }

  /// Adds the amounts of `source` that are missing in `existing` and whose resource names match.
  ///
  /// @param kind `limits` or `requests`
  private static ObjectValue withMissingAmounts(
      ObjectValue spec,
      String kind,
      ObjectValue existing,
      ObjectValue source,
      Predicate<String> matches) {
    ObjectValue result = MissingFields.add(existing, source, matches);
    return result.isEmpty() ? spec : spec.withAt(result, "resources", kind);
  }
}
