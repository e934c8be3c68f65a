package io.binnacle.cli.jvm;

import com.sun.management.OperatingSystemMXBean;
import io.binnacle.launcher.BundledRuntime;
import io.binnacle.launcher.ServerJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts a [BackgroundAotTraining] if the AOT cache, with which later servers start sooner, is
/// missing. Failures have no effect but slower starts.
public final class CacheTraining {
  private static final Logger LOG = LoggerFactory.getLogger(CacheTraining.class);

  /// The memory for the process, which takes two thirds of a gigabyte, and for this server outside
  /// its heap.
  private static final long NEEDED_MEMORY = 3L << 29;

  private static final long BUSY_SECONDS = 10;

  private final Path cache;
  private final AotTraining kind;
  private final Clock clock;

  private CacheTraining(Path cache, AotTraining kind, Clock clock) {
    this.cache = cache;
    this.kind = kind;
    this.clock = clock;
  }

  /// Creates the cache in the background, as soon as the machine is not busy. Returns at once.
  ///
  /// @param arguments the arguments that started this server
  public static void startIfNeeded(Clock clock, String... arguments) {
    String cache = System.getProperty(ServerJvm.CACHE_PROPERTY, "");
    ServerJvm jvm = new ServerJvm(List.of(), System.getenv());
    boolean hasShell = File.separatorChar == '/';
    if (cache.isEmpty()
        || BundledRuntime.provides(new File(cache))
        || !hasShell
        || !jvm.mayAddOptions()) {
      return;
    }
    CacheTraining training =
        new CacheTraining(Path.of(cache), AotTraining.of(jvm.isShortLived(arguments)), clock);
    Thread.ofPlatform().daemon().name("cache-training").start(training::run);
  }

  private void run() {
    AotCacheDirectory directory = new AotCacheDirectory(cache, clock);
    try {
      if (!wasCacheRejected()) {
        boolean _ = cache.toFile().setLastModified(clock.millis());
      } else if (directory.isOld(cache)) {
        Files.deleteIfExists(cache);
      }
      if (!directory.needsTraining() || !hasMemory()) {
        return;
      }
      directory.create();
      while (isMachineBusy() || isAnotherProcessTraining(directory)) {
        TimeUnit.SECONDS.sleep(BUSY_SECONDS);
      }
      if (directory.needsTraining()) {
        BackgroundAotTraining.start(cache, kind);
        LOG.atDebug()
            .addKeyValue("cache", cache)
            .log("creating the AOT cache to speed up the next startup");
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.atDebug()
          .addKeyValue("cache", cache)
          .setCause(e)
          .log("cannot create the AOT cache; the next startup will be slower");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Whether this JVM was told to use the cache but rejected it: the file is damaged, or does not
  /// fit the user's JVM options. In the second case a new cache would not fit either.
  private static boolean wasCacheRejected() {
    return !System.getProperty("java.vm.info", "").contains("sharing");
  }

  /// Whether the machine or container has enough memory for this server and the process. Otherwise
  /// the operating system might kill this server.
  private static boolean hasMemory() {
    return Runtime.getRuntime().maxMemory() + NEEDED_MEMORY <= system().getTotalMemorySize();
  }

  private static OperatingSystemMXBean system() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  }

  private static boolean isMachineBusy() {
    OperatingSystemMXBean system = system();
    return system.getSystemLoadAverage() > 2 * system.getAvailableProcessors();
  }

  private static boolean isAnotherProcessTraining(AotCacheDirectory directory) throws IOException {
    try (FileChannel lockFile = directory.openLockFile()) {
      return lockFile.tryLock() == null;
    }
  }
}
