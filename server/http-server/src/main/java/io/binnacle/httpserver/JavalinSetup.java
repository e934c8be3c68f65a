package io.binnacle.httpserver;

import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import java.util.concurrent.Executor;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.eclipse.jetty.util.thread.VirtualThreadPool;

/// The settings that the Javalin applications of the server and the command line have in common.
public final class JavalinSetup {
  private static final int UNLIMITED = 0;

  private JavalinSetup() {}

  /// Disables Javalin's startup messages, the thread that watches its startup, and compression.
  public static void disableExtras(JavalinConfig config) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.http.compressionStrategy = CompressionStrategy.NONE;
  }

  /// Returns a pool that runs any number of tasks at once.
  ///
  /// @param threads starts a virtual thread for each task
  public static ThreadPool threadPool(Executor threads) {
    VirtualThreadPool pool = new VirtualThreadPool();
    pool.setMaxConcurrentTasks(UNLIMITED);
    pool.setVirtualThreadsExecutor(threads);
    return pool;
  }
}
