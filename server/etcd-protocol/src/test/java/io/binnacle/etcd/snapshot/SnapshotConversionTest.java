package io.binnacle.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.keyspace.KeySpaceState;
import io.binnacle.etcd.keyspace.StateCodec;
import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class SnapshotConversionTest {
  private final Random random = new Random(1);

  private static Entry entry(String key, long lease) {
    return new Entry(Bytes.utf8(key), Bytes.utf8("value"), 2, 3, 2, lease);
  }

  private static EtcdSnapshot state(Map<Long, Long> leases, Entry... entries) {
    return new EtcdSnapshot(5, List.of(entries), leases, EtcdSnapshot.Auth.NONE);
  }

  @Test
  void keysLeasesAndUsersComeBackAsTheyWere() throws Exception {
    EtcdSnapshot state = Snapshots.state(60);

    StoreState store = SnapshotImport.toStore(state, List.of(), random, UnaryOperator.identity());

    assertThat(SnapshotExport.fromStore(store, List.of())).isEqualTo(state);
  }

  @Test
  void noValueReturnsToTheHeapWithOrWithoutALease() throws Exception {
    EtcdSnapshot etcd = state(Map.of(1L, 30L), entry("/leased", 1), entry("/plain", 0));
    UnaryOperator<Bytes> offload = value -> Bytes.reloadable(value.toArray(), value::toArray);

    StoreState store = SnapshotImport.toStore(etcd, List.of(), random, offload);
    EtcdSnapshot back = SnapshotExport.fromStore(store, List.of());

    assertThat(back).isEqualTo(etcd);
    assertThat(store.entries()).allMatch(entry -> entry.value().lengthInMemory() == 0);
    assertThat(back.entries()).allMatch(entry -> entry.value().lengthInMemory() == 0);
  }

  @Test
  void objectsShareNoLeaseWithClients() throws Exception {
    // The objects get the store leases 1 and 2, and a client has chosen the id 1.
    EtcdSnapshot etcd = state(Map.of(1L, 30L, 8L, 60L), entry("/key", 1));
    List<Entry> objects = List.of(entry("/registry/a", 1), entry("/registry/b", 8));

    StoreState store = SnapshotImport.toStore(etcd, objects, random, UnaryOperator.identity());
    EtcdSnapshot back =
        SnapshotExport.fromStore(
            store,
            store.entries().stream().filter(e -> StoreKeys.OBJECTS.contains(e.key())).toList());

    assertThat(store.entries()).filteredOn(e -> StoreKeys.LEASES.contains(e.key())).hasSize(1);
    assertThat(back.entries()).extracting(Entry::leaseId).doesNotHaveDuplicates().startsWith(1L);
    assertThat(back.entries().stream().map(e -> back.leases().getOrDefault(e.leaseId(), 0L)))
        .containsExactly(30L, 30L, 60L);
  }

  @Test
  void keysOfARangeThatIsBeingDeletedAreLeftOut() throws Exception {
    KeySpaceState deleting =
        new KeySpaceState(
            0, 0, List.of(), /* locked= */ false, List.of(KeyRange.prefix(Bytes.utf8("a"))));
    StoreState store =
        new StoreState(
            5,
            List.of(
                entry("/etcd/keys/a1", 0),
                entry("/etcd/keys/b", 0),
                new Entry(StoreKeys.STATE, StateCodec.encode(deleting), 5, 5, 1, 0)),
            Map.of());

    assertThat(SnapshotExport.fromStore(store, List.of()))
        .isEqualTo(state(Map.of(), entry("b", 0)));
  }

  @Test
  void aKeyThatNoStoreHoldsIsReported() {
    EtcdSnapshot etcd = state(Map.of(), entry("/long/" + "x".repeat(5000), 0));

    assertThatThrownBy(
            () -> SnapshotImport.toStore(etcd, List.of(), random, UnaryOperator.identity()))
        .isInstanceOf(SnapshotException.class)
        .hasMessageContainingAll("the key /long/xx", "too large");
  }
}
