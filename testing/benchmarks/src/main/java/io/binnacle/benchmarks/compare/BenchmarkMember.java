package io.binnacle.benchmarks.compare;

import io.binnacle.benchmarks.LoopbackCertificate;
import io.binnacle.benchmarks.Stores;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Runs one member of a Binnacle store for the comparison with etcd. Its clients are in the same
/// process and call the storage SPI.
final class BenchmarkMember {
  private static final Bytes VALUE = value();
  private static final long NO_LEASE = 0;

  private final StorageBackend backend;
  private final AtomicLong writtenKeys = new AtomicLong();
  private final String prefix;

  private BenchmarkMember(StorageBackend backend, String member) {
    this.backend = backend;
    this.prefix = "/registry/configmaps/" + member + "/object-";
  }

  /// @param arguments the store's name and its directory; for a member of a cluster also the
  ///   certificate, the member's name and its port; for one that joins also the cluster's ID and
  ///   its members
  static void main(String... arguments) throws Exception {
    Optional<PeerNetwork> network = network(List.of(arguments));
    Path directory = Files.createDirectories(Path.of(arguments[1]));
    try (Stores.RunningStore store = Stores.open(arguments[0], directory, network);
        BufferedReader requests =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      String member = network.map(PeerNetwork::name).orElse("m0");
      BenchmarkMember benchmark = new BenchmarkMember(store.backend(), member);
      System.out.println("ready");
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        System.out.println(benchmark.answer(line.split(" ", -1)));
      }
    }
  }

  private static Optional<PeerNetwork> network(List<String> arguments)
      throws IOException, GeneralSecurityException {
    if (arguments.size() < 5) {
      return Optional.empty();
    }
    Entrance entrance = new Entrance.Init();
    if (arguments.size() == 7) {
      Map<String, String> members = new LinkedHashMap<>();
      for (String member : arguments.get(6).split(",", -1)) {
        String[] parts = member.split("=", -1);
        members.put(parts[0], parts[1]);
      }
      boolean staysLearner = false;
      entrance = new Entrance.Join(arguments.get(5), members, staysLearner);
    }
    return Optional.of(
        new LoopbackNetwork(
            arguments.get(3),
            Integer.parseInt(arguments.get(4)),
            entrance,
            new LoopbackCertificate(Path.of(arguments.get(2))).tls()));
  }

  private String answer(String... request) throws Exception {
    return switch (request[0]) {
      case "leads" ->
          String.valueOf(membership().leader().equals(Optional.of(membership().self())));
      case "cluster" -> membership().cluster();
      case "voters" ->
          String.valueOf(
              membership().members().stream()
                  .filter(member -> member.role() != Member.Role.LEARNER)
                  .count());
      default ->
          measure(
                  request[0].equals("put"),
                  Integer.parseInt(request[1]),
                  Long.parseLong(request[2]))
              .toLine();
    };
  }

  private Membership membership() {
    return backend.membership().orElseThrow();
  }

  private Measurement measure(boolean put, int clients, long millis)
      throws InterruptedException, ExecutionException, StorageException {
    if (writtenKeys.get() == 0) {
      put();
    }
    long began = System.nanoTime();
    long end = began + millis * 1_000_000;
    Callable<long[]> client = () -> runClient(put, end);
    List<Future<long[]>> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < clients; i++) {
        results.add(threads.submit(client));
      }
    }
    long elapsed = System.nanoTime() - began;
    List<long[]> latencies = new ArrayList<>();
    for (Future<long[]> result : results) {
      latencies.add(result.get());
    }
    return Measurement.of(latencies, elapsed);
  }

  private long[] runClient(boolean put, long end) throws IOException, StorageException {
    long[] latencies = new long[1024];
    int count = 0;
    for (long before = System.nanoTime(); before - end < 0; ) {
      if (put) {
        put();
      } else {
        get();
      }
      long after = System.nanoTime();
      if (count == latencies.length) {
        latencies = Arrays.copyOf(latencies, 2 * count);
      }
      latencies[count++] = after - before;
      before = after;
    }
    return Arrays.copyOf(latencies, count);
  }

  private void put() throws StorageException {
    Change put = new Change.Put(key(writtenKeys.getAndIncrement()), VALUE, NO_LEASE);
    backend.store().commit(new Commit(List.of(), List.of(put), Deadline.usual()));
  }

  private void get() throws IOException, StorageException {
    Bytes key = key(ThreadLocalRandom.current().nextLong(writtenKeys.get()));
    if (backend.store().read(key, ReadOptions.latest()).entry().isEmpty()) {
      throw new IOException("a key that was written is not there: " + key);
    }
  }

  private Bytes key(long number) {
    String digits = Long.toString(number);
    return Bytes.utf8(prefix + "0".repeat(12 - digits.length()) + digits);
  }

  private static Bytes value() {
    byte[] bytes = new byte[1024];
    new Random(1).nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}
