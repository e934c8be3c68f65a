package io.binnacle.process;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.bootstrap.FlowControlObjects;
import io.binnacle.httpserver.HttpPreload;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.tls.TlsPreload;
import java.util.List;
import org.slf4j.LoggerFactory;

/// Initializes the libraries and tables that every server needs, on other processors, while the
/// main thread reads the configuration and loads the plugins. No AOT cache holds this work.
public final class ServerPreload {
  private final List<Thread> threads;

  private ServerPreload(List<Thread> threads) {
    this.threads = threads;
  }

  /// Starts the threads, which end by themselves.
  public static ServerPreload start() {
    Thread tls = start("preload-tls", TlsPreload::run);
    // SLF4J complains on standard error of threads that log while another one initializes it.
    var _ = LoggerFactory.getILoggerFactory();
    return new ServerPreload(
        List.of(
            tls,
            start("preload-http", HttpPreload::run),
            start("preload-tables", ServerPreload::loadTables)));
  }

  private static Thread start(String name, Runnable work) {
    return Thread.ofPlatform().daemon().name(name).start(work);
  }

  private static void loadTables() {
    // The version is not known yet. Most of the work is the same for the others.
    var _ = BuiltInApis.of(KubernetesRelease.DEFAULT.defaults());
    var _ = new FlowControlObjects().bootstrapObjects();
    new Metrics().close();
  }

  /// Waits for the threads. Must be called before a server starts: two threads that initialize the
  /// classes of one library can deadlock.
  public void await() {
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
