package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StatusAgesTest {
  private final StatusAges ages = new StatusAges();

  @Test
  void aReadyPodIsMeasuredUntilTheStatusOfItsReplicaSetCountsIt() {
    ages.onPod(pod("load-1-abc", "aaaaa", "True"));
    ages.onPod(pod("load-1-abc", "bbbbb", "True"));
    ages.onReplicaSet(replicaSet("load-2-abc", 2));
    ages.onReplicaSet(replicaSet("load-1-abc", 1));

    assertThat(ages.countedPods()).isEqualTo(1);
    assertThat(ages.ages().p99()).startsWith("failed").endsWith("2 measured, 1 failed)");

    ages.onReplicaSet(replicaSet("load-1-abc", 2));

    assertThat(ages.ages().p99()).endsWith("2 measured, 0 failed)");
  }

  @Test
  void aStatusMayArriveBeforeThePodThatItCounts() {
    ages.onReplicaSet(replicaSet("load-1-abc", 1));
    ages.onPod(pod("load-1-abc", "aaaaa", "True"));

    assertThat(ages.ages().p99()).endsWith("1 measured, 0 failed)");
  }

  @Test
  void aPodIsMeasuredOnceAndOnlyWhenItIsReady() {
    ages.onPod(pod("load-1-abc", "aaaaa", "False"));
    ages.onPod(pod("load-1-abc", "bbbbb", "True"));
    ages.onPod(pod("load-1-abc", "bbbbb", "True"));

    assertThat(ages.ages().p99()).endsWith("1 measured, 1 failed)");
  }

  private static String pod(String replicaSet, String suffix, String ready) {
    return """
    {"type":"ADDED","object":{"metadata":{"ownerReferences":[{"name":"%1$s"}],"name":"%1$s-%2$s"},\
    "status":{"conditions":[{"type":"Initialized","status":"True"},\
    {"type":"Ready","status":"%3$s"}]}}}\
    """
        .formatted(replicaSet, suffix, ready);
  }

  private static String replicaSet(String name, int readyReplicas) {
    return """
    {"type":"MODIFIED","object":{"metadata":{"name":"%s"},"status":{"readyReplicas":%d}}}\
    """
        .formatted(name, readyReplicas);
  }
}
