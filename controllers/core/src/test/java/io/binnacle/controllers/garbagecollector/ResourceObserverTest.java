package io.binnacle.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ResourceObserverTest {
  private static final Kind PODS =
      new Kind(
          "Pod",
          new GroupVersionKind("", "v1", "Pod"),
          GroupVersionResource.core("pods"),
          true,
          false);
  private static final ObjectKey OWNER = new ObjectKey("default", "owner");
  private static final ObjectKey CHILD = new ObjectKey("default", "child");

  private final List<ObjectKey> queue = new ArrayList<>();
  private final OwnerGraph graph = new OwnerGraph(node -> queue.add(node.key()), _ -> false);
  private final AbsentOwners absent = new AbsentOwners();
  private final ResourceObserver observer = new ResourceObserver(PODS, graph, absent);

  private static ObjectValue pod(String uid, String owners) {
    return TestCluster.parse(
        "metadata: {uid: \"%s\", ownerReferences: [%s]}".formatted(uid, owners));
  }

  private void reportBoth() {
    observer.changed(OWNER, pod("1", ""));
    observer.changed(CHILD, pod("2", "{apiVersion: v1, kind: Pod, name: owner, uid: \"1\"}"));
  }

  @Test
  void checksTheDependentsOfARemovedObject() {
    reportBoth();
    observer.synced();
    assertThat(queue).as("an owned object is no garbage").isEmpty();
    observer.removed(OWNER);
    assertThat(queue).containsExactly(CHILD);
    assertThat(absent.find("Pod", OWNER, "1")).contains(false);
  }

  @Test
  void doesNotTreatAnUnreportedObjectAsAbsent() {
    reportBoth();
    observer.synced();
    observer.restarted();
    observer.changed(CHILD, pod("2", "{apiVersion: v1, kind: Pod, name: owner, uid: \"1\"}"));
    assertThat(queue).isEmpty();
    observer.synced();
    assertThat(queue).containsExactly(CHILD);
    assertThat(absent.find("Pod", OWNER, "1")).as("the API is asked").isEmpty();
  }

  @Test
  void checksAnObjectThatIsReportedBeforeItsOwner() {
    observer.changed(CHILD, pod("2", "{apiVersion: v1, kind: Pod, name: owner, uid: \"1\"}"));
    assertThat(queue).containsExactly(CHILD);
  }

  /// The deletion of a definition may be reported before that of its objects.
  @Test
  @Timeout(60)
  void learnsOfTheLastDeletionsOfAKindThatIsNoLongerServed() throws Exception {
    observer.changed(OWNER, pod("1", ""));
    observer.synced();
    Kind other =
        new Kind(
            "Secret",
            new GroupVersionKind("", "v1", "Secret"),
            GroupVersionResource.core("secrets"),
            true,
            false);
    graph.put(
        GraphNode.of(other, CHILD, pod("2", "{apiVersion: v1, kind: Pod, name: owner, uid: '1'}")));
    Thread ending =
        Thread.ofPlatform()
            .daemon()
            .start(
                () -> {
                  observer.awaitRemovals(Duration.ofDays(1));
                  observer.endAndRemoveObjects();
                });
    TestCluster.eventually("it waits", () -> ending.getState() == Thread.State.TIMED_WAITING);

    observer.removed(OWNER);
    ending.join();
    assertThat(absent.find("Pod", OWNER, "1")).contains(false);
  }

  @Test
  void doesNotWaitForeverForObjects() throws Exception {
    observer.awaitSync(Duration.ofMillis(1));
    observer.awaitSync(Duration.ofDays(1));
    assertThat(queue).isEmpty();
  }
}
