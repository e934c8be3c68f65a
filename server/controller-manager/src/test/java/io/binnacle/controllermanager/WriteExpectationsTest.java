package io.binnacle.controllermanager;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WriteExpectationsTest {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final ObjectKey KEY = new ObjectKey("ns", "a");

  private final SharedInformer informer = new SharedInformer(PODS, () -> {});
  private final WriteExpectations expectations = new WriteExpectations(_ -> Optional.of(informer));

  private static ObjectValue terminating(String resourceVersion) {
    return ObjectValue.empty()
        .withAt(Value.of("1234"), "metadata", "uid")
        .withAt(Value.of(resourceVersion), "metadata", "resourceVersion")
        .withAt(Value.of("2026-01-01T00:00:00Z"), "metadata", "deletionTimestamp");
  }

  @BeforeEach
  void reportAnObjectWithAFinalizer() {
    informer.changed(
        KEY,
        terminating("5").withAt(ListValue.of(Value.of("example.com/a")), "metadata", "finalizers"));
  }

  @Test
  void creationsAreAwaitedBeforeChanges() throws InterruptedException {
    GroupVersionResource created = GroupVersionResource.core("secrets");
    GroupVersionResource changed = GroupVersionResource.core("configmaps");
    List<GroupVersionResource> lookups = new ArrayList<>();
    WriteExpectations ordered =
        new WriteExpectations(
            resource -> {
              lookups.add(resource);
              return Optional.of(new SharedInformer(resource, () -> {}));
            });
    for (int i = 0; i < 100; i++) {
      ordered.addChange(changed, new ObjectKey("default", "object-" + i), ObjectValue.empty());
    }
    ordered.addCreation(created, ObjectValue.empty());
    lookups.clear();

    assertThat(ordered.awaitReceived()).isTrue();
    assertThat(lookups).startsWith(created);
  }

  /// The Job controller counted such a pod twice.
  @Test
  void removingTheLastFinalizerWaitsForTheDeletion() throws Exception {
    expectations.addChange(PODS, KEY, terminating("5"));

    FutureTask<Boolean> received = new FutureTask<>(expectations::awaitReceived);
    Thread waiter = Thread.ofVirtual().start(received);
    eventually(() -> waiter.getState() == Thread.State.TIMED_WAITING || received.isDone());
    assertThat(received.isDone()).isFalse();

    informer.removed(KEY);
    assertThat(received.get()).isTrue();
  }

  @Test
  void anObjectWithAGracePeriodStaysWithoutItsFinalizer() throws Exception {
    expectations.addChange(PODS, KEY, terminating("6"));
    informer.changed(KEY, terminating("6"));

    assertThat(expectations.awaitReceived()).isTrue();
  }
}
