package io.binnacle.benchmarks.load;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A watch that starts again whenever it ends. It then starts with the current state, so it misses
/// no object that still exists, but may show one twice.
final class RestartingWatch implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final ApiClient client;
  private final String path;
  private final Consumer<String> onEvent;
  private volatile boolean isClosed;

  /// Starts the watch. Closing it closes the client.
  ///
  /// @param path has a query with `watch=true`
  /// @param onEvent receives each event in JSON
  RestartingWatch(ApiClient client, String path, String resourceVersion, Consumer<String> onEvent) {
    this.client = client;
    this.path = path;
    this.onEvent = onEvent;
    Thread.ofVirtual().start(() -> watch(resourceVersion));
  }

  private void watch(String resourceVersion) {
    for (String from = "&resourceVersion=" + resourceVersion; !isClosed; from = "") {
      try (Stream<String> events = client.lines(path + from)) {
        events.forEach(onEvent);
      } catch (UncheckedIOException | IllegalStateException e) {
        if (!isClosed) {
          System.err.println("the watch failed: " + e);
        }
      }
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  @Override
  public void close() {
    isClosed = true;
    client.close();
  }
}
