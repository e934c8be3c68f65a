package io.binnacle.admission.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.FakeObjects;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.client.TypedReader;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ExistingPodsTest {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final LevelVersion BASELINE =
      new LevelVersion(Level.BASELINE, PolicyVersion.LATEST);
  private static final Duration PATIENT = Duration.ofMinutes(1);
  private static final String HEADLINE =
      "existing pods in namespace \"a\" violate the new PodSecurity enforce level"
          + " \"baseline:latest\"";

  private final FakeObjects objects = new FakeObjects();

  /// @param owner the uid of the pod's controller
  private void add(String name, String owner, String spec) {
    objects.put(
        PODS,
        "{metadata: {namespace: a, name: %s, ownerReferences: [{uid: x}, {uid: %s, controller: true}]}, spec: %s}"
            .formatted(name, owner, spec));
  }

  private ExistingPods pods(Ticker ticker) {
    return new ExistingPods(
        new PodSecurityStandards(KubernetesRelease.DEFAULT.defaults().version()),
        new TypedReader(objects),
        ticker,
        Set.of("sandboxed"));
  }

  @Test
  void groupsPodsWithTheSameViolations() {
    add("d", "1", "{hostPID: true}");
    add("c", "2", "{hostPID: true}");
    add("b", "3", "{hostNetwork: true, volumes: [{name: v, hostPath: {}}]}");
    add("e", "4", "{hostIPC: true}");
    add("f", "5", "{hostIPC: true, runtimeClassName: sandboxed}");
    add("a", "6", "{hostPID: false}");
    assertThat(pods(() -> 0).warnings("a", BASELINE, PATIENT))
        .containsExactly(
            HEADLINE,
            "b: host namespaces, hostPath volumes",
            "c (and 2 other pods): host namespaces");
  }

  @Test
  void largeNamespacesAreCheckedInPartWithOnePodOfEachControllerFirst() {
    for (int i = 0; i < 3_001; i++) {
      add("many-" + i, "same", "{}");
    }
    add("other", "another", "{hostPID: true}");
    assertThat(pods(() -> 0).warnings("a", BASELINE, PATIENT))
        .containsExactly(
            "new PodSecurity enforce level only checked against the first 3000 of 3002 existing"
                + " pods",
            HEADLINE,
            "other: host namespaces");
  }

  @Test
  void theCheckEndsWhenHalfOfTheTimeOfTheClientIsOver() {
    add("a", "1", "{hostPID: true}");
    add("b", "2", "{hostPID: true}");
    add("c", "3", "{hostPID: true}");
    AtomicLong millis = new AtomicLong();
    Ticker slow = () -> Duration.ofMillis(millis.getAndAdd(30)).toNanos();
    assertThat(pods(slow).warnings("a", BASELINE, Duration.ofMillis(100)))
        .containsExactly(
            "new PodSecurity enforce level only checked against the first 2 of 3 existing pods",
            HEADLINE,
            "a (and 1 other pod): host namespaces");
  }
}
