package io.binnacle.server.lifecycle;

import io.binnacle.apimachinery.cache.LogRateLimiter;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs what a starting server waits for: every few seconds at first, and then once a minute while
/// that stays the same. Thread-safe.
public final class StartProgress implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StartProgress.class);
  private static final long LOG_EVERY_SECONDS = 5;

  /// A busy machine can take this long although nothing is wrong.
  private static final long WARN_AFTER_SECONDS = 30;

  private final Supplier<Optional<String>> storeError;
  private final Thread thread;
  private volatile String stage;

  /// @param stage the first stage
  /// @param storeError returns the current error of the store, if any
  public StartProgress(String stage, Supplier<Optional<String>> storeError) {
    this.stage = stage;
    this.storeError = storeError;
    this.thread = Thread.ofVirtual().name("start-progress").start(this::logUntilReady);
  }

  /// Sets the current stage.
  public void enter(String next) {
    stage = next;
  }

  private void logUntilReady() {
    LogRateLimiter<String> warnings = new LogRateLimiter<>(System::nanoTime);
    try {
      for (long waited = LOG_EVERY_SECONDS; ; waited += LOG_EVERY_SECONDS) {
        TimeUnit.SECONDS.sleep(LOG_EVERY_SECONDS);
        String store = storeError.get().orElse("ok");
        if (waited < WARN_AFTER_SECONDS || warnings.tryAcquire(stage + store)) {
          (waited < WARN_AFTER_SECONDS ? LOG.atInfo() : LOG.atWarn())
              .addKeyValue("stage", stage)
              .addKeyValue("store", store)
              .log("the server is not ready yet");
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
