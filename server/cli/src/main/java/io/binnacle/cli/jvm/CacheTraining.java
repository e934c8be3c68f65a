package io.binnacle.cli.jvm;

import com.sun.management.OperatingSystemMXBean;
import io.binnacle.files.DurableDirectory;
import io.binnacle.launcher.AotCache;
import io.binnacle.launcher.FileOwnershipCheck;
import io.binnacle.launcher.ServerJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the JVM's AOT cache, with which later servers start sooner, if there is none yet. A
/// process of the lowest priority runs [TrainingRun] for that, and continues when this one ends.
/// Failures have no effect but slower starts.
///
/// The process works in a folder beside the cache. If several servers try to create the cache, only
/// the one that creates this folder goes on.
public final class CacheTraining {
  private static final Logger LOG = LoggerFactory.getLogger(CacheTraining.class);

  /// Runs the command and moves the finished cache to its place. Ignores the signals that a
  /// terminal sends to the server. After a failure the folder stays, so that the next servers do
  /// not try again at once.
  private static final String SCRIPT =
      """
      trap '' HUP INT
      umask 077
      nice -n 19 "$@" && mv -f "$0.new/cache" "$0" && rm -rf "$0.new"\
      """;

  private static final long NEEDED_SPACE = 1L << 30;

  /// The memory for the process, which takes two thirds of a gigabyte, and for this server outside
  /// its heap.
  private static final long NEEDED_MEMORY = 3L << 29;

  private static final int FEW_PROCESSORS = 2;
  private static final int KEPT_CACHES = 6;
  private static final Duration RETRY_AFTER = Duration.ofHours(1);
  private static final long BUSY_SECONDS = 10;

  private final Path cache;
  private final boolean isShortLived;
  private final Clock clock;

  private CacheTraining(Path cache, boolean isShortLived, Clock clock) {
    this.cache = cache;
    this.isShortLived = isShortLived;
    this.clock = clock;
  }

  /// Creates the cache in the background, as soon as the machine is not busy. Returns at once.
  ///
  /// @param arguments the arguments that started this server
  public static void startIfNeeded(Clock clock, String... arguments) {
    String cache = System.getProperty(ServerJvm.CACHE_PROPERTY, "");
    ServerJvm jvm = new ServerJvm(List.of(), System.getenv());
    boolean hasShell = File.separatorChar == '/';
    if (cache.isEmpty() || !hasShell || !jvm.mayAddOptions()) {
      return;
    }
    CacheTraining training = new CacheTraining(Path.of(cache), jvm.isShortLived(arguments), clock);
    Thread.ofPlatform().daemon().name("cache-training").start(training::run);
  }

  private void run() {
    try {
      if (!wasCacheRejected()) {
        boolean _ = cache.toFile().setLastModified(clock.millis());
      } else if (lastUse(cache).isBefore(clock.instant().minus(RETRY_AFTER))) {
        Files.deleteIfExists(cache);
      }
      if (Files.exists(cache) || !hasMemory()) {
        return;
      }
      while (isMachineBusy()) {
        TimeUnit.SECONDS.sleep(BUSY_SECONDS);
      }
      Files.createDirectories(
          cache.toAbsolutePath().getParent(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      if (FileOwnershipCheck.findWeakness(cache).isPresent()
          || Files.getFileStore(cache.toAbsolutePath().getParent()).getUsableSpace()
              < NEEDED_SPACE) {
        return;
      }
      removeOldFiles();
      Path work = cache.resolveSibling(cache.getFileName() + ".new");
      Files.createDirectory(work);
      train(work);
    } catch (FileAlreadyExistsException e) {
      LOG.atDebug().addKeyValue("cache", cache).log("another process is creating the AOT cache");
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

  /// Removes the folders that killed processes left behind, and the least recently used caches.
  private void removeOldFiles() throws IOException {
    List<Path> caches = new ArrayList<>();
    try (Stream<Path> files = Files.list(cache.toAbsolutePath().getParent())) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Instant limit = clock.instant().minus(RETRY_AFTER);
        if (file.toString().endsWith(".aot")) {
          caches.add(file);
        } else if (file.toString().endsWith(".aot.new") && lastUse(file).isBefore(limit)) {
          DurableDirectory.deleteTree(file);
        }
      }
    }
    caches.sort(Comparator.comparing(CacheTraining::lastUse).reversed());
    for (Path old : caches.subList(Math.min(KEPT_CACHES - 1, caches.size()), caches.size())) {
      Files.deleteIfExists(old);
    }
  }

  private static Instant lastUse(Path file) {
    return Instant.ofEpochMilli(file.toFile().lastModified());
  }

  /// Returns the options of the JVM that makes the cache for short-lived servers.
  static List<String> shortLivedOptions(int processors) {
    List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    if (processors <= FEW_PROCESSORS) {
      // A JVM compiles the methods that its cache records while it starts, which delays the start
      // unless a processor is free for that.
      options.add("-XX:+UnlockDiagnosticVMOptions");
      options.add("-XX:-AOTRecordTraining");
    }
    return options;
  }

  private void train(Path work) throws IOException {
    String jar = System.getProperty("java.class.path", "");
    List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, cache.toString()));
    command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
    // When systemd stops the server's service, it also sends a signal to this process and waits for
    // its end. With this option, the JVM ends at once.
    command.add("-Xrs");
    command.addAll(AotCache.PORTABLE_OPTIONS);
    command.add("-XX:AOTCacheOutput=" + work.resolve("cache"));
    // The heap size decides whether pointers are compressed, which must be the same as in this JVM.
    command.add("-Xmx" + Runtime.getRuntime().maxMemory());
    command.addAll(
        isShortLived
            ? shortLivedOptions(Runtime.getRuntime().availableProcessors())
            : ServerJvm.COMPILER_OPTIONS);
    command.addAll(List.of("-cp", Path.of(jar).toAbsolutePath().toString()));
    command.addAll(List.of(TrainingRun.class.getName(), work.resolve("data").toString()));
    // The optimizing compiler (C2) uses the execution counts in the cache, which take more rounds.
    // A JVM with C1 alone only needs the classes.
    command.addAll(isShortLived ? List.of("20", "--ephemeral") : List.of("300"));
    ProcessBuilder process =
        new ProcessBuilder(command)
            .directory(work.toFile())
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    process.environment().keySet().removeIf(name -> name.startsWith("BINNACLE_"));
    process.start();
    LOG.atDebug()
        .addKeyValue("cache", cache)
        .log("creating the AOT cache to speed up the next startup");
  }
}
