package io.binnacle.backend.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryTreeTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 7, 8, 1000})
  void aTreeOfSortedEntriesIsTheOneThatGrewEntryByEntry(int count) {
    List<Entry> sorted = new ArrayList<>();
    EntryTree grown = EntryTree.empty();
    for (int i = 0; i < count; i++) {
      sorted.add(entry(i));
      grown = grown.with(entry(i));
    }
    EntryTree built = EntryTree.of(sorted);
    assertThat(built.size()).isEqualTo(count);
    assertThat(entries(built)).isEqualTo(entries(grown));
    for (Entry entry : sorted) {
      assertThat(built.get(entry.key())).contains(entry);
    }
    // Each change relies on the balance of what is there.
    for (int i = 0; i < count; i += 2) {
      built = built.without(entry(i).key());
      grown = grown.without(entry(i).key());
    }
    for (int i = count; i < 2 * count; i++) {
      built = built.with(entry(i));
      grown = grown.with(entry(i));
    }
    assertThat(entries(built)).isEqualTo(entries(grown));
    assertThat(built.count(KeyRange.all())).isEqualTo(grown.count(KeyRange.all()));
  }

  @Test
  void aTreeOfEntriesOutOfOrderIsRejected() {
    assertThatThrownBy(() -> EntryTree.of(List.of(entry(2), entry(1))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> EntryTree.of(List.of(entry(1), entry(1))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /// Most revisions are computed from later ones.
  @Test
  void everyRevisionKeepsItsEntriesWhenOthersFollow() {
    Random random = new Random(3);
    StoreRevision newest = new StoreRevision(1, EntryTree.empty(), List.of());
    RevisionTimeline timeline = new RevisionTimeline(List.of(newest), 0);
    List<List<Entry>> expected = new ArrayList<>(List.of(List.of()));
    for (long number = 2; number < 500; number++) {
      Entry entry = entry(random.nextInt(40));
      Optional<Entry> previous = newest.state().get(entry.key());
      boolean deletion = previous.isPresent() && random.nextInt(3) == 0;
      EntryTree state = deletion ? newest.state().without(entry.key()) : newest.state().with(entry);
      expected.add(entries(state));
      Event event =
          deletion ? new Event.Deleted(entry.key(), previous) : new Event.Put(entry, previous);
      newest = new StoreRevision(number, state, List.of(event));
      timeline.publish(List.of(newest));
    }
    List<StoreRevision> revisions = timeline.revisions();
    assertThat(revisions).hasSameSizeAs(expected);
    for (int i = 0; i < expected.size(); i++) {
      assertThat(entries(revisions.get(i).state()))
          .as("revision %d", i + 1)
          .isEqualTo(expected.get(i));
      assertThat(revisions.get(i).state().size()).isEqualTo(expected.get(i).size());
    }
  }

  private static List<Entry> entries(EntryTree tree) {
    List<Entry> entries = new ArrayList<>();
    tree.forEach(entries::add);
    return entries;
  }

  @Test
  void aTreeThatTheNextRevisionSharesIsNotDerivedFromItself() {
    EntryTree tree = EntryTree.of(List.of(entry(1)));

    new StoreRevision(1, tree, List.of()).saveMemory(new StoreRevision(2, tree, List.of()));

    assertThat(tree.get(entry(1).key())).contains(entry(1));
  }

  private static Entry entry(int number) {
    return new Entry(Bytes.utf8("/registry/%06d".formatted(number)), Bytes.utf8("x"), 1, 1, 1, 0);
  }
}
