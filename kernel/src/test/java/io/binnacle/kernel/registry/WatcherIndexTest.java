package io.binnacle.kernel.registry;

import static io.binnacle.kernel.registry.RegistryFixture.GIZMOS;
import static io.binnacle.kernel.registry.RegistryFixture.events;
import static io.binnacle.kernel.registry.RegistryFixture.gizmo;
import static io.binnacle.kernel.registry.RegistryFixture.key;
import static io.binnacle.kernel.registry.RegistryFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.registry.ObjectFilter.IndexedField;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatcherIndexTest {
  private static final String NODE_NAME = "spec.nodeName";

  private final AtomicInteger tests = new AtomicInteger();
  private RegistryFixture fixture;

  @BeforeEach
  void start() throws Exception {
    fixture = new RegistryFixture();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private Watcher watch(String namespace, String path, String value) {
    ObjectFilter filter =
        new ObjectFilter() {
          @Override
          public boolean test(ObjectVersion object) {
            tests.incrementAndGet();
            return object
                .selectorField(path)
                .or(() -> object.value().integer("spec", "nodeName").map(String::valueOf))
                .equals(Optional.of(value));
          }

          @Override
          public Optional<IndexedField> indexedField() {
            return Optional.of(new IndexedField(path, value));
          }
        };
    return fixture.watch(namespace, filter, new WatchStart.Now(new ListVersion.Latest()));
  }

  private long put(String key, Value node) {
    ObjectValue object = gizmo(key, true, "x").withAt(node, "spec", "nodeName");
    return fixture
        .store
        .update(GIZMOS, key(key), _ -> new UpdateAction.Put(object), soon())
        .orElseThrow()
        .revision();
  }

  @Test
  void aChangeIsTestedOnlyByTheWatchersOfItsNodeAndItsName() throws Exception {
    for (int i = 0; i < 500; i++) {
      watch("", NODE_NAME, "other-" + i);
      watch("a", "metadata.name", "other-" + i);
      watch("other-" + i, NODE_NAME, "node");
    }
    Watcher ofNode = watch("", NODE_NAME, "node");
    Watcher ofName = watch("a", "metadata.name", "web");

    String added = "ADDED a/web=x @" + put("a/web", Value.of("node"));

    assertThat(events(ofNode, 1)).containsExactly(added);
    assertThat(events(ofName, 1)).containsExactly(added);
    assertThat(tests).hasValue(2);
  }

  @Test
  void anObjectThatGetsANodeLeavesOneWatchAndEntersAnother() throws Exception {
    Watcher pending = watch("", NODE_NAME, "");
    Watcher ofNode = watch("a", NODE_NAME, "node");

    long created = fixture.create("a/web", "x").revision();
    long bound = put("a/web", Value.of("node"));

    assertThat(events(pending, 2))
        .containsExactly("ADDED a/web=x @" + created, "DELETED a/web=x @" + bound);
    assertThat(events(ofNode, 1)).containsExactly("ADDED a/web=x @" + bound);
  }

  @Test
  void aFieldThatIsNoTextIsLeftToTheFilters() throws Exception {
    Watcher watcher = watch("", NODE_NAME, "7");

    put("a/other", Value.of(8));
    long selected = put("a/web", Value.of(7));

    assertThat(events(watcher, 1)).containsExactly("ADDED a/web=x @" + selected);
  }

  @Test
  void deliversToWatcherOfFieldThatIsNotIndexed() throws Exception {
    Watcher watcher = watch("", "metadata.namespace", "a");

    long created = put("a/web", Value.of("node"));

    assertThat(events(watcher, 1)).containsExactly("ADDED a/web=x @" + created);
  }
}
