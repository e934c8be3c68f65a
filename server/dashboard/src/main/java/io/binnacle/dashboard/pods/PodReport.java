package io.binnacle.dashboard.pods;

import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.objects.ObjectLink;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.dashboard.objects.UserObjects;
import io.binnacle.dashboard.problems.ProblemReport;
import io.binnacle.dashboard.problems.Problems;
import io.binnacle.kinds.localprocess.LocalProcess;
import io.binnacle.memory.RequestMemory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the page of an object shows about its [RelatedPods]: each cause of failure once, the worst
/// Pods, their images, and a container whose log may explain a failure.
///
/// @param localContainers those that `binnacle run` replaces
public record PodReport(
    int total,
    long unhealthy,
    List<ProblemReport> causes,
    List<Row> rows,
    List<PodImages.Count> images,
    List<String> forbidden,
    Optional<FailingContainer> failing,
    List<String> localContainers) {
  /// The others are only counted.
  private static final int MAX_PODS = 50;

  private static final int MAX_CAUSES = 10;

  /// The longest message, as text and as JSON.
  private static final int BYTES_PER_ROW = 16 << 10;

  private static final int BYTES_PER_POD = 128;

  private static final PartialJsonReader STATUSES =
      PartialJsonReader.only(
          "spec.restartPolicy",
          "status.phase",
          "status.initContainerStatuses",
          "status.containerStatuses");

  private static final Comparator<Judged> WORST_FIRST =
      Comparator.comparing(Judged::isFirstWithReason)
          .thenComparing(pod -> pod.health().level())
          .reversed();

  private static final Comparator<ObjectSummary> NEWEST_FIRST =
      Comparator.comparingLong(ObjectSummary::createdSecond).reversed();

  record Row(ObjectLink pod, String node, Instant created) {}

  /// @param isFirstWithReason such a Pod comes first, so that thousands of Pods with one problem do
  ///   not hide another
  private record Judged(ObjectSummary summary, Health health, boolean isFirstWithReason) {}

  public static PodReport of(UserObjects objects, RelatedPods related, Instant now) {
    List<Judged> pods = judge(related.pods(), now);
    List<Judged> shown =
        pods.stream()
            .sorted(WORST_FIRST)
            .limit(MAX_PODS)
            .sorted(WORST_FIRST.thenComparing(Judged::summary, NEWEST_FIRST))
            .toList();
    String namespace = related.root().key().namespace();
    List<ProblemReport> causes =
        Problems.among(objects, namespace, related.possibleCauses(), MAX_CAUSES, now);
    return new PodReport(
        pods.size(),
        pods.stream().filter(pod -> isProblem(pod.health())).count(),
        causes,
        shown.stream().map(pod -> row(pod.summary(), now)).toList(),
        PodImages.of(objects, related.ownedPods()),
        related.forbidden(),
        failingContainer(objects, shown, causes, now),
        localContainers(objects, shown));
  }

  private static List<String> localContainers(UserObjects objects, List<Judged> pods) {
    return pods.stream()
        .map(pod -> objects.read(pod.summary(), STATUSES))
        .flatMap(
            pod ->
                Stream.concat(
                    pod.objects("status", "initContainerStatuses").stream(),
                    pod.objects("status", "containerStatuses").stream()))
        .filter(status -> status.object("state", "running").isPresent())
        .filter(status -> LocalProcess.isLocal(status.text("containerID").orElse("")))
        .flatMap(status -> status.text("name").stream())
        .distinct()
        .toList();
  }

  private static boolean isProblem(Health health) {
    return health.level().compareTo(Health.Level.WARNING) >= 0;
  }

  private static List<Judged> judge(List<ObjectSummary> pods, Instant now) {
    RequestMemory.current().reserve((long) BYTES_PER_POD * pods.size());
    List<Judged> judged = new ArrayList<>(pods.size());
    Set<String> reasons = new HashSet<>();
    for (ObjectSummary pod : pods) {
      Health health = pod.status().at(now);
      judged.add(new Judged(pod, health, isProblem(health) && reasons.add(health.reason())));
    }
    return judged;
  }

  private static Row row(ObjectSummary pod, Instant now) {
    RequestMemory.current().reserve(BYTES_PER_ROW);
    return new Row(pod.linkWithHealth(now), pod.node().orElse(""), pod.created());
  }

  /// Prefers a crash, then a Pod that a cause quotes, and then the newest Pod. The order of the
  /// rows changes with each restart, and must not decide.
  private static Optional<FailingContainer> failingContainer(
      UserObjects objects, List<Judged> pods, List<ProblemReport> causes, Instant now) {
    Comparator<ObjectSummary> quotedFirst =
        Comparator.comparing(pod -> causes.stream().noneMatch(cause -> cause.quotes(pod.link())));
    return pods.stream()
        .filter(pod -> pod.health().level() != Health.Level.OK)
        .map(Judged::summary)
        .sorted(quotedFirst.thenComparing(NEWEST_FIRST).thenComparing(ObjectSummary::key))
        .flatMap(pod -> FailingContainer.of(pod.key(), objects.read(pod, STATUSES), now).stream())
        .min(Comparator.comparing(FailingContainer::failure));
  }
}
