package io.binnacle.kernel.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.spi.model.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A [PersistentTree] in the order of the store.
class ObjectTreeTest {
  private static final PersistentTree<ObjectKey, Item> EMPTY =
      StorageKeys.emptyTree(item -> StorageKeys.parse(item.key()));
  private static final int STEPS = 4_000;
  private static final int KEYS = 300;

  private record Item(String key, int version) {}

  private record Kept(PersistentTree<ObjectKey, Item> map, TreeMap<String, Item> model) {}

  @Test
  void behavesAsATreeMapAndOldVersionsStayAsTheyWere() {
    long seed = System.nanoTime();
    System.out.println("ObjectTreeTest seed " + seed);
    Random random = new Random(seed);
    PersistentTree<ObjectKey, Item> map = EMPTY;
    TreeMap<String, Item> model = new TreeMap<>();
    List<Kept> kept = new ArrayList<>();
    for (int step = 0; step < STEPS; step++) {
      String key = key(random);
      if (random.nextInt(5) < 3) {
        map = map.with(new Item(key, step));
        model.put(key, new Item(key, step));
      } else {
        map = map.without(StorageKeys.parse(key));
        model.remove(key);
      }
      assertThat(map.size()).as("seed %d", seed).isEqualTo(model.size());
      if (step % 97 == 0) {
        kept.add(new Kept(map, new TreeMap<>(model)));
      }
    }
    kept.add(new Kept(map, model));
    kept.add(new Kept(EMPTY.withOnly(model.reversed().values()), model));
    for (Kept one : kept) {
      same(one, random, seed);
    }
  }

  private static String key(Random random) {
    return namespace(random) + "/" + random.nextInt(KEYS);
  }

  /// Some begin with others, and `-` comes before the slash, which ends a namespace in the store.
  private static String namespace(Random random) {
    return List.of("ns", "ns-1", "ns-2", "ns-11", "ns1").get(random.nextInt(5));
  }

  private static void same(Kept kept, Random random, long seed) {
    assertThat(StorageKeys.range(kept.map(), "", StorageKeys.parse("")))
        .as("seed %d", seed)
        .containsExactlyElementsOf(kept.model().values());
    for (int i = 0; i < 20; i++) {
      String key = key(random);
      assertThat(kept.map().get(StorageKeys.parse(key)))
          .as("get %s, seed %d", key, seed)
          .isEqualTo(Optional.ofNullable(kept.model().get(key)));
      assertThat(kept.map().rank(StorageKeys.parse(key)))
          .as("rank %s, seed %d", key, seed)
          .isEqualTo(kept.model().headMap(key).size());
      String namespace = namespace(random);
      String prefix = namespace + "/";
      List<Item> expected =
          kept.model().tailMap(key, true).entrySet().stream()
              .filter(entry -> entry.getKey().startsWith(prefix))
              .map(Map.Entry::getValue)
              .toList();
      assertThat(StorageKeys.range(kept.map(), namespace, StorageKeys.parse(key)))
          .as("range of %s from %s, seed %d", prefix, key, seed)
          .containsExactlyElementsOf(
              prefix.compareTo(key) > 0 && !key.startsWith(prefix)
                  ? kept.model().entrySet().stream()
                      .filter(entry -> entry.getKey().startsWith(prefix))
                      .map(Map.Entry::getValue)
                      .toList()
                  : key.startsWith(prefix) ? expected : List.of());
    }
  }

  @Test
  void withoutAnAbsentKeyIsTheSameMap() {
    PersistentTree<ObjectKey, Item> map = EMPTY.with(new Item("a", 1));
    assertThat(map.without(StorageKeys.parse("b"))).isSameAs(map);
  }

  /// A tree that is not balanced would be as deep as it has keys.
  @Test
  void keysInOrderDoNotMakeItDeep() {
    PersistentTree<ObjectKey, Item> map = EMPTY;
    for (int i = 0; i < 60_000; i++) {
      map = map.with(new Item("%08d".formatted(i), i));
    }
    for (int i = 0; i < 60_000; i += 2) {
      map = map.without(StorageKeys.parse("%08d".formatted(i)));
    }
    assertThat(map.size()).isEqualTo(30_000);
    assertThat(map.rank(StorageKeys.parse("00050000"))).isEqualTo(25_000);
  }
}
