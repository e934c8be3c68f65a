package io.binnacle.benchmarks.load;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A client that creates five ConfigMaps a second while the cluster is busy with other work.
final class WriteLatencyProbe implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String CONFIG_MAP = "{\"metadata\":{\"generateName\":\"bystander-\"}}";

  private final Latencies writes = new Latencies();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final ApiClient client;
  private final Thread thread;

  /// Starts writing. Closing the bystander closes the client.
  WriteLatencyProbe(ApiClient client) {
    this.client = client;
    this.thread = Thread.ofVirtual().start(this::write);
  }

  private void write() {
    try {
      do {
        writes.time(() -> client.send("POST", CONFIG_MAPS, CONFIG_MAP));
      } while (!stopped.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Waits for the last write, and returns the latencies of all.
  Latencies stop() throws InterruptedException {
    stopped.countDown();
    thread.join();
    return writes;
  }

  @Override
  public void close() {
    stopped.countDown();
    client.close();
  }
}
