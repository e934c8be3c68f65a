package io.binnacle.dashboard.pods;

import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.dashboard.objects.UserObjects;
import io.binnacle.dashboard.problems.Problems;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What the page of an object shows about its [RelatedPods]: each cause of failure once, the worst
/// Pods, their images, and a container whose log may explain a failure.
public final class PodReport {
  /// The others are only counted.
  private static final int MAX_PODS = 50;

  private static final int MAX_CAUSES = 10;

  /// The longest message, as text and as JSON.
  private static final int BYTES_PER_ROW = 16 << 10;

  private static final int BYTES_PER_POD = 128;

  private static final PartialJsonReader STATUSES =
      PartialJsonReader.only("status.initContainerStatuses", "status.containerStatuses");

  private static final Comparator<Judged> WORST_FIRST =
      Comparator.comparing(Judged::isFirstWithReason)
          .thenComparing(pod -> pod.health().level())
          .reversed();

  private static final Comparator<ObjectSummary> NEWEST_FIRST =
      Comparator.comparingLong(ObjectSummary::createdSecond).reversed();

  private PodReport() {}

  /// @param isFirstWithReason such a Pod comes first, so that thousands of Pods with one problem do
  ///   not hide another
  private record Judged(ObjectSummary summary, Health health, boolean isFirstWithReason) {}

  public static ObjectValue of(UserObjects objects, RelatedPods related, Instant now) {
    List<Judged> pods = judge(related.pods(), now);
    List<Judged> shown =
        pods.stream()
            .sorted(WORST_FIRST)
            .limit(MAX_PODS)
            .sorted(WORST_FIRST.thenComparing(Judged::summary, NEWEST_FIRST))
            .toList();
    String namespace = related.root().key().namespace();
    ListValue causes =
        Problems.among(objects, namespace, related.possibleCauses(), MAX_CAUSES, now);
    ObjectValue.Builder report =
        ObjectValue.builder()
            .put("total", pods.size())
            .put("unhealthy", pods.stream().filter(pod -> isProblem(pod.health())).count())
            .put("causes", causes)
            .put("rows", new ListValue(shown.stream().map(pod -> row(pod.summary(), now)).toList()))
            .put("images", PodImages.of(objects, related.ownedPods()))
            .put("forbidden", TextLists.of(related.forbidden()));
    failingContainer(objects, shown, now)
        .ifPresent(container -> report.put("failing", container.toJson()));
    return report.build();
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

  private static Value row(ObjectSummary pod, Instant now) {
    RequestMemory.current().reserve(BYTES_PER_ROW);
    return ObjectValue.builder()
        .put("pod", pod.toJson(now))
        .put("node", pod.node().orElse(""))
        .put("created", pod.created().toString())
        .build();
  }

  /// Prefers a crash, and then the newest Pod. The order of the rows changes with each restart, and
  /// must not decide.
  private static Optional<FailingContainer> failingContainer(
      UserObjects objects, List<Judged> pods, Instant now) {
    return pods.stream()
        .filter(pod -> pod.health().level() != Health.Level.OK)
        .map(Judged::summary)
        .sorted(NEWEST_FIRST.thenComparing(ObjectSummary::key))
        .flatMap(pod -> FailingContainer.of(pod.key(), objects.read(pod, STATUSES), now).stream())
        .min(Comparator.comparing(FailingContainer::failure));
  }
}
