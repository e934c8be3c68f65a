package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests that random operations on the store have the same results, and cause the same watch
/// events, as on the [ReferenceStore].
///
/// The message of a failure contains the seed; `-Dbinnacle.tck.seed=N` repeats the test with it.
abstract class RandomisedContract extends ContractGroup {
  private static final int OPERATIONS = 1500;
  private static final int KEYS = 30;

  private final ReferenceStore model = new ReferenceStore(System::nanoTime, Duration.ZERO);

  private final List<Long> leases = new ArrayList<>();

  /// Whether the store assigns the same lease ids as the model. If not, the test puts no keys with
  /// leases.
  private boolean leaseIdsAgree = true;

  private final List<ChangeBatch> receivedBatches = new ArrayList<>();

  @Test
  void answersAsTheReferenceDoes() throws SpiException {
    Long chosen = Long.getLong("binnacle.tck.seed");
    long seed = chosen == null ? System.nanoTime() : chosen;
    Random random = new Random(seed);
    model.start();
    try {
      RecordingWatch expected = RecordingWatch.of(model, prefix("/k/"), 1, WatchOptions.usual());
      RecordingWatch actual = watch(prefix("/k/"), 1);
      for (int i = 0; i < OPERATIONS; i++) {
        String step = "seed " + seed + ", operation " + i;
        if (supports(Capability.DURABLE) && random.nextInt(400) == 0) {
          actual = crash(actual);
        } else {
          operate(random, step);
        }
      }
      long last = revision();
      assertThat(last).as("seed %s", seed).isEqualTo(model.newest());
      receivedBatches.addAll(actual.awaitRevision(last));
      assertThat(receivedBatches)
          .as("the watch, seed %s", seed)
          .isEqualTo(expected.awaitRevision(last));
    } finally {
      model.close();
    }
  }

  private RecordingWatch crash(RecordingWatch watch) throws SpiException {
    receivedBatches.addAll(watch.awaitRevision(revision()));
    long seen = revision();
    crashAndReopen();
    return watch(prefix("/k/"), seen);
  }

  private void operate(Random random, String step) throws StorageException {
    switch (random.nextInt(20)) {
      case 0 -> {
        long revision = Math.max(1, someRevision(random) - 40);
        assertSameResult(
            step + ": compact to " + revision,
            store -> {
              store.maintenance().compact(revision);
              return store.maintenance().compactedRevision();
            });
      }
      case 1 -> {
        if (leases.size() < 5) {
          long id = model.leases().grant(Duration.ofHours(1)).id();
          leaseIdsAgree &= id == backend().leases().grant(Duration.ofHours(1)).id();
          leases.add(id);
        }
      }
      case 2 -> {
        if (leaseIdsAgree && !leases.isEmpty() && random.nextInt(4) == 0) {
          long lease = leases.removeFirst();
          assertSameResult(
              step + ": revoke " + lease,
              store -> {
                store.leases().revoke(lease);
                return true;
              });
        }
      }
      case 3, 4, 5 -> {
        Bytes key = key(random);
        ReadOptions options = readOptions(random);
        assertSameResult(
            step + ": read " + key + options, store -> store.store().read(key, options));
      }
      case 6, 7, 8 -> {
        KeyRange range = range(random);
        ListOptions options =
            new ListOptions(readOptions(random), random.nextInt(12), random.nextBoolean());
        assertSameResult(
            step + ": list " + range + options, store -> store.store().list(range, options));
        assertSameResult(
            step + ": count " + range + options,
            store -> store.store().count(range, options.read()));
      }
      default -> {
        Commit commit = commit(random);
        assertSameResult(step + ": " + commit, store -> store.store().commit(commit));
      }
    }
  }

  private Commit commit(Random random) throws StorageException {
    List<Condition> conditions = new ArrayList<>();
    Map<Bytes, Change> changes = new LinkedHashMap<>();
    int count = random.nextInt(10) == 0 ? random.nextInt(8) : 1;
    for (int i = 0; i < count; i++) {
      Bytes key = key(random);
      if (random.nextInt(3) > 0) {
        long current =
            model.read(key, ReadOptions.latest()).entry().map(Entry::modRevision).orElse(0L);
        conditions.add(new Condition(key, random.nextInt(5) == 0 ? current + 1 : current));
      }
      changes.put(key, random.nextInt(4) == 0 ? new Change.Delete(key) : put(key, random));
    }
    return new Commit(conditions, List.copyOf(changes.values()), Deadline.usual());
  }

  private Change put(Bytes key, Random random) {
    // A store may keep longer values in another place, or split them.
    byte[] value = new byte[random.nextInt(random.nextInt(10) == 0 ? 20_000 : 600)];
    random.nextBytes(value);
    long lease = 0;
    if (random.nextInt(6) == 0) {
      // Sometimes a lease that does not exist, or no longer exists.
      lease = leaseIdsAgree ? 1L + random.nextInt(8) : 0;
    }
    return new Change.Put(key, Bytes.wrap(value), lease);
  }

  private ReadOptions readOptions(Random random) {
    return random.nextInt(3) == 0 ? ReadOptions.at(someRevision(random)) : ReadOptions.latest();
  }

  /// Returns mostly an existing revision, sometimes a compacted or a future one.
  private long someRevision(Random random) {
    long newest = model.newest();
    return Math.max(1, newest + 2 - random.nextInt(60));
  }

  private static Bytes key(Random random) {
    String[] roots = {"/k/", "/other/"};
    return bytes(roots[random.nextInt(10) == 0 ? 1 : 0] + random.nextInt(KEYS));
  }

  private static KeyRange range(Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> ALL;
      case 1 -> prefix("/k/");
      case 2 -> prefix("/k/1");
      default -> new KeyRange(key(random), Optional.of(key(random)));
    };
  }

  private interface StoreCall {
    Object run(StorageBackend store) throws StorageException;
  }

  private void assertSameResult(String step, StoreCall call) {
    assertThat(result(backend(), call)).as(step).isEqualTo(result(model, call));
  }

  private static Object result(StorageBackend store, StoreCall call) {
    try {
      return call.run(store);
    } catch (StorageException e) {
      return e.reason() + " " + e.revision();
    }
  }
}
