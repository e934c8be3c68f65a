package io.binnacle.cli.jvm;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.launcher.AotCache;
import io.binnacle.launcher.ServerJvm;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.JarLocation;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/// `binnacle aot-cache`: builds the AOT cache in the foreground, for CI jobs and images.
public final class AotCacheCommand {
  public static final Parameter OUTPUT =
      Parameter.flag(
          "--output",
          "FILE",
          "Write the cache to this file, for use with -XX:AOTCache, instead of the cache directory.");

  private AotCacheCommand() {}

  public static int run(CommandCall call) throws SpiException {
    if (File.separatorChar != '/') {
      throw CommandErrors.usage("the AOT cache is not supported on Windows");
    }
    AotTraining training = AotTraining.of(call.configuration().isTrue(Setting.EPHEMERAL));
    long heapBytes = AotCache.heapBytes();
    boolean hasOutput = call.arguments().isGiven(OUTPUT.name());
    Path cache =
        hasOutput
            ? output(call.arguments())
            : cacheOfServers(training, heapBytes, call.environment());
    List<String> overrides =
        hasOutput
            ? headerOption(ManagementFactory.getRuntimeMXBean().getInputArguments())
            : List.of();
    AotCacheBuilder builder = new AotCacheBuilder(cache, training, heapBytes, overrides);
    try {
      if (hasOutput) {
        builder.build();
      } else {
        buildIfMissing(cache, builder, call.environment());
      }
    } catch (IOException e) {
      throw CommandErrors.fileFailure("cannot build " + cache, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommandErrors.failure("the training run was stopped", e);
    }
    call.print(cache.toString());
    return ExitStatus.CLEAN;
  }

  /// A JVM with its own cache gets no options from [ServerJvm], so that cache must have the object
  /// headers that the user chose for this command.
  static List<String> headerOption(List<String> userOptions) {
    boolean isCompact = userOptions.contains(ServerJvm.COMPACT_HEADERS);
    return List.of(isCompact ? ServerJvm.COMPACT_HEADERS : ServerJvm.PLAIN_HEADERS);
  }

  private static Path output(Arguments arguments) throws ConfigurationException {
    Path file = arguments.path(OUTPUT.name()).toAbsolutePath();
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new ConfigurationException(OUTPUT.name(), file + " is not a regular file");
    }
    return file;
  }

  /// Returns the cache that a server would use if it were started like this command.
  private static Path cacheOfServers(
      AotTraining training, long heapBytes, CommandEnvironment environment) throws StartException {
    ServerJvm jvm =
        new ServerJvm(
            ManagementFactory.getRuntimeMXBean().getInputArguments(), environment.variables());
    if (!jvm.mayAddOptions()) {
      throw CommandErrors.usage(
          "servers would not use the cache: BINNACLE_FAST_START is false, or the JVM has an agent"
              + " or its own cache");
    }
    File javaHome = new File(System.getProperty("java.home", ""));
    return jvm.cache(JarLocation.file().toFile(), javaHome, heapBytes, training.serverFlag())
        .map(File::toPath)
        .orElseThrow(
            () ->
                CommandErrors.usage(
                    "servers would not use the cache: other users can modify the cache directory,"
                        + " or a JVM option such as -XX:+UseZGC rules out a cache; set"
                        + " XDG_CACHE_HOME to a private directory, or remove the option"));
  }

  private static void buildIfMissing(
      Path cache, AotCacheBuilder builder, CommandEnvironment environment)
      throws IOException, InterruptedException {
    if (Files.exists(cache)) {
      return;
    }
    AotCacheDirectory directory = new AotCacheDirectory(cache, Clock.systemUTC());
    directory.create();
    try (FileChannel lockFile = directory.openLockFile()) {
      if (lockFile.tryLock() == null) {
        environment.err().println("binnacle: waiting for another process that builds an AOT cache");
        lockFile.lock();
      }
      if (!Files.exists(cache)) {
        directory.removeOldFiles();
        builder.build();
      }
    }
  }
}
