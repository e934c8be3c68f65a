package io.binnacle.distribution.jar;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Creates ConfigMaps until it is closed, and repeats no request. Like kubectl it reads its
/// kubeconfig again and again, each time for a new connection.
final class ContinuousClient implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final int WRITES_PER_CONNECTION = 3;
  private static final ObjectValue CONFIG_MAP =
      ObjectValue.of("metadata", ObjectValue.of("generateName", Value.of("load-")));

  private final Path kubeconfig;
  private final AtomicInteger writes = new AtomicInteger();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final Thread thread;
  private volatile boolean closed;

  ContinuousClient(Path kubeconfig) {
    this.kubeconfig = kubeconfig;
    this.thread = Thread.startVirtualThread(this::run);
  }

  private void run() {
    while (!closed) {
      try (ApiClient client = ApiClient.of(kubeconfig)) {
        for (int i = 0; i < WRITES_PER_CONNECTION; i++) {
          LockSupport.parkNanos(PAUSE.toNanos());
          client.post("/api/v1/namespaces/default/configmaps", CONFIG_MAP).object();
          writes.incrementAndGet();
        }
      } catch (SpiException | RuntimeException e) {
        failures.add(kubeconfig + ": " + e);
      }
    }
  }

  int writes() {
    return writes.get();
  }

  List<String> failures() {
    return List.copyOf(failures);
  }

  @Override
  public void close() {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
