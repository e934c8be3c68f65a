package io.binnacle.benchmarks.restart;

import io.binnacle.benchmarks.Stores;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Fills a store with many objects of 1 KiB, measures the latency of 16 writers, and measures how
/// long the store takes to open again.
final class RestartMeasurements {
  private static final int WRITERS = 16;
  private static final int OBJECT_BYTES = 1024;
  private static final int BATCH_SIZE = 100;
  private static final long NO_LEASE = 0;
  private static final long POLL_NANOS = 20_000_000;
  private static final Duration MEASURING_TIME = Duration.ofSeconds(10);
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(3);

  private RestartMeasurements() {}

  static void fill(String store, Path directory, long objects) throws Exception {
    StorageBackend backend = Stores.open(store, directory).backend();
    AtomicLong next = new AtomicLong();
    long begun = System.nanoTime();
    runWriters(
        () -> {
          for (long from; (from = next.getAndAdd(BATCH_SIZE)) < objects; ) {
            put(backend, from, BATCH_SIZE);
          }
          return List.of();
        });
    System.out.printf("filled with %d objects in %d ms%n", objects, millisSince(begun));
    awaitSnapshots(directory);
    AtomicLong overwritten = new AtomicLong();
    measureWrites("warm-up", backend, overwritten, objects, timeout(MEASURING_TIME));
    awaitSnapshots(directory);
    measureWrites("no snapshot under way", backend, overwritten, objects, timeout(MEASURING_TIME));
    Set<Path> before = snapshots(directory);
    BooleanSupplier timedOut = timeout(SNAPSHOT_TIMEOUT);
    long snapshot = System.nanoTime();
    backend.maintenance().defragment(); // Starts a snapshot.
    measureWrites(
        "a snapshot under way",
        backend,
        overwritten,
        objects,
        () -> timedOut.getAsBoolean() || !before.containsAll(snapshots(directory)));
    System.out.printf("the snapshot took %d ms%n", millisSince(snapshot));
    long stopping = System.nanoTime();
    backend.close();
    System.out.printf("stopped in %d ms%n", millisSince(stopping));
  }

  static void open(String store, Path directory) throws SpiException, StorageException {
    System.out.printf(
        "files: log %d MiB, snapshots %d MiB%n",
        mebibytes(directory, "log_"), mebibytes(directory, "snapshot-"));
    long begun = System.nanoTime();
    StorageBackend backend = Stores.open(store, directory).backend();
    System.out.printf(
        "started in %d ms; the process has used %d ms of processor time%n",
        millisSince(begun), processorMillis());
    // Leaves only live objects in the heap; twice, because references may keep others alive in the
    // first collection.
    System.gc();
    System.gc();
    long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    long stored = backend.maintenance().status().bytesInUse();
    System.out.printf(
        "%d keys, %d MiB stored, heap %d MiB: %.2f bytes of heap per stored byte%n",
        backend.maintenance().status().keys(), stored >> 20, heap >> 20, (double) heap / stored);
    backend.close();
  }

  private static void measureWrites(
      String phase, StorageBackend backend, AtomicLong next, long objects, BooleanSupplier end)
      throws Exception {
    AtomicBoolean ended = new AtomicBoolean();
    // A separate thread checks for the end, because the check may list files, which would slow down
    // the measured writers.
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              while (!end.getAsBoolean()) {
                LockSupport.parkNanos(POLL_NANOS);
              }
              ended.set(true);
            });
    List<Long> nanos =
        runWriters(
            () -> {
              List<Long> latencies = new ArrayList<>();
              while (!ended.get()) {
                long begun = System.nanoTime();
                put(backend, next.getAndIncrement() % objects, 1);
                latencies.add(System.nanoTime() - begun);
              }
              return latencies;
            });
    nanos.sort(null);
    System.out.printf(
        "%s: %d writes, median %.1f ms, p99 %.1f ms%n",
        phase,
        nanos.size(),
        nanos.get(nanos.size() / 2) / 1e6,
        nanos.get((int) (nanos.size() * 0.99)) / 1e6);
  }

  private static List<Long> runWriters(Callable<List<Long>> work) throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<List<Long>>> futures = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        futures.add(threads.submit(work));
      }
      List<Long> results = new ArrayList<>();
      for (Future<List<Long>> future : futures) {
        results.addAll(future.get());
      }
      return results;
    }
  }

  private static void put(StorageBackend backend, long from, int count) throws StorageException {
    List<Change> changes = new ArrayList<>();
    for (long i = from; i < from + count; i++) {
      byte[] value = new byte[OBJECT_BYTES];
      ThreadLocalRandom.current().nextBytes(value);
      Bytes key = Bytes.utf8("/registry/configmaps/default/object-%012d".formatted(i));
      changes.add(new Change.Put(key, Bytes.wrap(value), NO_LEASE));
    }
    backend.store().commit(new Commit(List.of(), changes, Deadline.after(SNAPSHOT_TIMEOUT)));
  }

  /// Waits for the snapshots that earlier writes have triggered.
  private static void awaitSnapshots(Path directory) throws InterruptedException {
    BooleanSupplier timedOut = timeout(SNAPSHOT_TIMEOUT);
    while (!timedOut.getAsBoolean() && !findFiles(directory, "snapshot-", ".tmp").isEmpty()) {
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  private static BooleanSupplier timeout(Duration duration) {
    long end = System.nanoTime() + duration.toNanos();
    return () -> System.nanoTime() > end;
  }

  private static Set<Path> snapshots(Path directory) {
    return findFiles(directory, "snapshot-", ".mapdb");
  }

  private static long mebibytes(Path directory, String prefix) {
    return findFiles(directory, prefix, "").stream().mapToLong(path -> path.toFile().length()).sum()
        >> 20;
  }

  private static Set<Path> findFiles(Path directory, String prefix, String suffix) {
    try (Stream<Path> files = Files.find(directory, 5, (path, a) -> a.isRegularFile())) {
      return files
          .filter(path -> path.getFileName().toString().startsWith(prefix))
          .filter(path -> path.getFileName().toString().endsWith(suffix))
          .collect(Collectors.toSet());
    } catch (IOException | UncheckedIOException e) {
      // A file was deleted during the listing.
      return Set.of();
    }
  }

  private static long processorMillis() {
    return ProcessHandle.current().info().totalCpuDuration().map(Duration::toMillis).orElse(0L);
  }

  private static long millisSince(long begun) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
  }
}
