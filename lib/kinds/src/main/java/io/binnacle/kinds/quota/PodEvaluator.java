package io.binnacle.kinds.quota;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Evaluates pods: their count, requests and limits. A terminated pod is only included in
/// `count/pods`.
final class PodEvaluator implements Evaluator {
  private static final String COUNT = ObjectCountEvaluator.countName("pods");
  private static final String PODS = "pods";
  private static final String REQUESTS = "requests.";
  private static final String LIMITS = "limits.";
  private static final String HUGE_PAGES = "hugepages-";
  private static final String DEVICE_CLASS = "deviceclass.resource.kubernetes.io/";
  private static final String NATIVE_DOMAIN = "kubernetes.io/";
  private static final List<String> COMPUTE_RESOURCES =
      List.of("cpu", "memory", "ephemeral-storage");

  /// Resources that each container must specify when a quota limits them. Upstream calls this
  /// requirement a mistake and does not extend it to other resources.
  private static final Set<String> REQUIRED =
      Set.of("cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

  private final Clock clock;
  private final KubernetesVersion version;

  PodEvaluator(Clock clock, KubernetesVersion version) {

    this.clock = clock;
    this.version = version;
  }

  @Override
  public boolean affectsUsage(AdmissionRequest request) {
    return switch (request.subresource()) {
      case "" ->
          // A quota can apply only to pods with a deadline, or only to pods without one.
          request.operation() == Operation.CREATE
              || (request.operation() == Operation.UPDATE
                  && hasDeadline(request.object()) != hasDeadline(request.oldObject()));
      case "resize" -> request.operation() == Operation.UPDATE;
      default -> false;
    };
  }

  @Override
  public SortedSet<String> matchingResources(Set<String> names) {
    return names.stream().filter(this::isMeasured).collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean isMeasured(String name) {
    return name.equals(COUNT)
        || name.equals(PODS)
        || COMPUTE_RESOURCES.contains(name)
        || (name.startsWith(REQUESTS)
            && COMPUTE_RESOURCES.contains(name.substring(REQUESTS.length())))
        || (name.startsWith(LIMITS) && COMPUTE_RESOURCES.contains(name.substring(LIMITS.length())))
        || name.startsWith(HUGE_PAGES)
        || name.startsWith(REQUESTS + HUGE_PAGES)
        || (name.startsWith(REQUESTS)
            && (isExtendedResource(name) || isDeviceClass(name.substring(REQUESTS.length()))));
  }

  private boolean isDeviceClass(String resource) {
    return resource.startsWith(DEVICE_CLASS) && VersionChange.DRA_DEVICE_CLASS_QUOTA.isIn(version);
  }

  private static boolean isExtendedResource(String name) {
    return name.contains("/") && !name.contains(NATIVE_DOMAIN);
  }

  @Override
  public ResourceList usage(ObjectValue pod) {
    ResourceList objectCount = ResourceList.none().with(COUNT, Quantity.of(1));
    if (hasTerminated(pod)) {
      return objectCount;
    }
    PodResources podResources = PodResources.forQuota(pod).in(version);
    return objectCount.plus(resourceUsage(podResources.requests(), podResources.limits()));
  }

  /// Returns what a pod with these requests and limits uses of quotas, e.g. of `requests.cpu`.
  private ResourceList resourceUsage(ResourceList requests, ResourceList limits) {
    SortedMap<String, Quantity> used = new TreeMap<>();
    used.put(PODS, Quantity.of(1));
    requests
        .byName()
        .forEach(
            (name, quantity) -> {
              if (COMPUTE_RESOURCES.contains(name) || name.startsWith(HUGE_PAGES)) {
                used.put(name, quantity);
                used.put(REQUESTS + name, quantity);
              } else if (isDeviceClass(name)
                  || (isExtendedResource(name) && !name.startsWith(REQUESTS))) {
                used.put(REQUESTS + name, quantity);
              }
            });
    limits
        .only(COMPUTE_RESOURCES)
        .byName()
        .forEach((name, quantity) -> used.put(LIMITS + name, quantity));
    return new ResourceList(used);
  }

  /// Whether a pod has terminated, or exceeded its deletion grace period, as on a lost node.
  private boolean hasTerminated(ObjectValue pod) {
    String phase = pod.text("status", "phase").orElse("");
    if (phase.equals("Failed") || phase.equals("Succeeded")) {
      return true;
    }
    Optional<Instant> deleted =
        pod.text("metadata", "deletionTimestamp").flatMap(PodEvaluator::parseTime);
    Optional<Long> grace = pod.integer("metadata", "deletionGracePeriodSeconds");
    return deleted.isPresent()
        && grace.isPresent()
        // Compares durations, since the end of the grace period may be too large for an `Instant`.
        && Duration.between(deleted.get(), clock.instant())
                .compareTo(Duration.ofSeconds(grace.get()))
            > 0;
  }

  private static Optional<Instant> parseTime(String text) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeParseException unreadable) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<String> constraintError(Collection<String> limitedResources, ObjectValue pod) {
    PodResources podResources = PodResources.forQuota(pod);
    if (podResources.hasPodLevelResources()
        && !VersionChange.QUOTA_NEEDS_EACH_RESOURCE.isIn(version)) {
      return Optional.empty();
    }
    ResourceList ofPod =
        resourceUsage(
            ResourceList.at(pod, "spec", "resources", "requests"),
            ResourceList.at(pod, "spec", "resources", "limits"));
    SortedMap<String, SortedSet<String>> missing = new TreeMap<>();
    Stream.of("containers", "initContainers")
        .flatMap(list -> pod.objects("spec", list).stream())
        .forEach(
            container -> {
              ResourceList declared =
                  resourceUsage(
                      ResourceList.at(container, "resources", "requests"),
                      ResourceList.at(container, "resources", "limits"));
              for (String name : limitedResources) {
                if (REQUIRED.contains(name) && !declared.has(name) && !ofPod.has(name)) {
                  missing
                      .computeIfAbsent(name, n -> new TreeSet<>())
                      .add(container.text("name").orElse(""));
                }
              }
            });
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "must specify "
                + missing.entrySet().stream()
                    .map(entry -> entry.getKey() + " for: " + String.join(",", entry.getValue()))
                    .collect(Collectors.joining("; ")));
  }

  @Override
  public boolean matchesScope(QuotaScope scope, ObjectValue pod) {
    return switch (scope.name()) {
      case "Terminating" -> hasDeadline(Optional.of(pod));
      case "NotTerminating" -> !hasDeadline(Optional.of(pod));
      case "BestEffort" -> PodResources.isBestEffort(pod);
      case "NotBestEffort" -> !PodResources.isBestEffort(pod);
      case "PriorityClass" ->
          scope.matches(
              pod.text("spec", "priorityClassName").filter(name -> !name.isEmpty()).stream()
                  .toList());
      case "CrossNamespacePodAffinity" ->
          Stream.of("podAffinity", "podAntiAffinity")
              .anyMatch(kind -> crossesNamespaces(pod, kind));
      default -> false;
    };
  }

  private static boolean hasDeadline(Optional<ObjectValue> pod) {
    return pod.flatMap(p -> p.integer("spec", "activeDeadlineSeconds"))
        .filter(seconds -> seconds >= 0)
        .isPresent();
  }

  private static boolean crossesNamespaces(ObjectValue pod, String kind) {
    ObjectValue affinity = pod.object("spec", "affinity", kind).orElse(ObjectValue.empty());
    Stream<Value> required =
        affinity.items("requiredDuringSchedulingIgnoredDuringExecution").stream();
    Stream<Value> preferred =
        affinity.items("preferredDuringSchedulingIgnoredDuringExecution").stream()
            .flatMap(
                weighted ->
                    weighted instanceof ObjectValue w
                        ? w.get("podAffinityTerm").stream()
                        : Stream.empty());
    return Stream.concat(required, preferred)
        .anyMatch(
            term ->
                term instanceof ObjectValue t
                    && (!t.items("namespaces").isEmpty()
                        || t.object("namespaceSelector").isPresent()));
  }
}
