package io.binnacle.apis.core.podspec;

import io.binnacle.apis.defaults.MissingFields;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.value.ObjectValue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Completes the `resources` of a pod as a whole. Limits of huge pages are the sum of the
/// containers' limits; requests are the sum of the containers' requests, or else the limits.
public final class PodLevelResources {
  private static final String HUGE_PAGES = "hugepages-";

  private PodLevelResources() {}

  /// Completes the resources as a default, before admission. Only limits cause requests. This
  /// applies while `PodLevelResourcesFixDefaulting` is disabled.
  static ObjectValue completeBeforeAdmission(ObjectValue spec) {
    if (!hasAmounts(spec)) {
      return spec;
    }
    ObjectValue limited = withHugePages(spec);
    return podLevelAmounts(limited, "limits").isEmpty() ? limited : withRequests(limited);
  }

  /// Completes the resources after admission, which can add containers. A requested resource also
  /// gets a limit if every container has one.
  public static ObjectValue completeAfterAdmission(ObjectValue spec) {
    return hasAmounts(spec) ? withLimits(withRequests(withHugePages(spec))) : spec;
  }

  private static boolean hasAmounts(ObjectValue spec) {
    return !podLevelAmounts(spec, "limits").isEmpty()
        || !podLevelAmounts(spec, "requests").isEmpty();
  }

  private static ObjectValue withHugePages(ObjectValue spec) {
    ObjectValue requests = podLevelAmounts(spec, "requests");
    return withMissingAmounts(
        spec,
        "limits",
        PodResources.ofContainers(spec, "limits").toValue(),
        name -> name.startsWith(HUGE_PAGES) && !requests.has(name));
  }

  private static ObjectValue withRequests(ObjectValue spec) {
    ObjectValue limits = podLevelAmounts(spec, "limits");
    ObjectValue withContainerRequests =
        withMissingAmounts(
            spec,
            "requests",
            PodResources.ofContainers(spec, "requests").toValue(),
            name -> name.equals("cpu") || name.equals("memory"));
    return withMissingAmounts(
        withContainerRequests, "requests", limits, PodLevelResources::isSupported);
  }

  private static ObjectValue withLimits(ObjectValue spec) {
    ResourceList requests = ResourceList.at(spec, "resources", "requests");
    ResourceList sums = PodResources.ofContainers(spec, "limits");
    return withMissingAmounts(
        spec,
        "limits",
        sums.max(requests.only(sums.names())).toValue(),
        name -> isSupported(name) && requests.has(name) && isLimitedInEveryContainer(spec, name));
  }

  private static boolean isLimitedInEveryContainer(ObjectValue spec, String resource) {
    return Stream.of("containers", "initContainers", "ephemeralContainers")
        .flatMap(list -> spec.objects(list).stream())
        .allMatch(container -> container.at("resources", "limits", resource).isPresent());
  }

  private static boolean isSupported(String resource) {
    return resource.equals("cpu") || resource.equals("memory") || resource.startsWith(HUGE_PAGES);
  }

  private static ObjectValue podLevelAmounts(ObjectValue spec, String kind) {
    return spec.object("resources", kind).orElse(ObjectValue.empty());
  }

  /// Adds the amounts of `source` that are missing in the pod and whose resource names match.
  ///
  /// @param kind `limits` or `requests`
  private static ObjectValue withMissingAmounts(
      ObjectValue spec, String kind, ObjectValue source, Predicate<String> matches) {
    ObjectValue result = MissingFields.add(podLevelAmounts(spec, kind), source, matches);
    return result.isEmpty() ? spec : spec.withAt(result, "resources", kind);
  }
}
