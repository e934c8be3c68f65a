package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.files.DurableDirectory;
import io.binnacle.launcher.ServerJvm;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The jar as users start it, without options for the JVM: the process begins anew with options and
/// a cache of loaded classes, and nobody notices.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class FastStartIT {
  private static final List<String> SERVER =
      List.of("dev", "--ephemeral", "--secure-port", "0", "--data-dir", "data");

  private static final Duration TRAINING = Duration.ofMinutes(5);

  @TempDir Path folder;
  private Path caches;
  private Path cache;

  @BeforeEach
  void findCache() {
    caches = folder.resolve("caches");
    File found =
        new ServerJvm(List.of(), Map.of("XDG_CACHE_HOME", caches.toString()))
            .cache(
                JarServer.jar().toFile(),
                new File(System.getProperty("java.home")),
                Runtime.getRuntime().maxMemory(),
                "--ephemeral")
            .orElseThrow();
    cache = found.toPath();
  }

  private JarProcess start(List<String> arguments) throws Exception {
    return JarProcess.startPlain(
        folder, Map.of("XDG_CACHE_HOME", caches.toString()), arguments.toArray(String[]::new));
  }

  /// Starts a server that does not wait for the machine to become idle before it trains.
  private JarProcess startTraining(List<String> arguments) throws Exception {
    return JarProcess.launch(
        new ArrayList<>(List.of(JarProcess.java(), "-XX:ActiveProcessorCount=16")),
        folder,
        Map.of("XDG_CACHE_HOME", caches.toString()),
        arguments.toArray(String[]::new));
  }

  private Path failureFile() {
    return cache.resolveSibling(cache.getFileName() + ".failed");
  }

  /// Lets no process build a cache, as if one had just failed.
  private void reserveCache() throws Exception {
    Files.createDirectories(caches.resolve("binnacle"));
    Files.writeString(failureFile(), "");
  }

  /// Waits for the JVM that trains the cache for a server.
  private static ProcessHandle trainingOf(JarProcess server) throws Exception {
    Supplier<Optional<ProcessHandle>> training =
        () ->
            server
                .process()
                .descendants()
                .filter(each -> each.info().commandLine().orElse("").contains("AOTCacheOutput"))
                .findAny();
    Polling.eventually(TRAINING, () -> training.get().isPresent());
    return training.get().orElseThrow();
  }

  private ProcessResult run(String... arguments) throws Exception {
    try (JarProcess command = start(List.of(arguments))) {
      return new ProcessResult(
          command.awaitExit(TRAINING), command.printed(), command.complaints());
    }
  }

  private static List<String> commandLine(JarProcess server) {
    return List.of(server.process().info().arguments().orElseThrow());
  }

  private static void assertServes(JarProcess server) throws Exception {
    try (AdminClient admin = server.admin()) {
      assertThat(admin.get("/readyz").statusCode()).isEqualTo(200);
    }
    assertThat(server.stop()).isZero();
    assertThat(
            server
                .complaints()
                .lines()
                .filter(line -> !line.matches("(\\d{4}-|export KUBECONFIG=|disabled: ).*")))
        .as("what the JVM complains of, apart from the server's log and hints")
        .isEmpty();
  }

  @Test
  void theProcessStaysTheSameAndUsesTheCache() throws Exception {
    Path built = JarServer.jar().resolveSibling("binnacle.aot");
    assertThat(built).as("the AOT cache that the build makes").exists();
    Files.createDirectories(caches.resolve("binnacle"));
    Files.createSymbolicLink(cache, built.toAbsolutePath());
    try (JarProcess server = start(SERVER)) {
      server.readyLine();
      assertThat(server.process().children()).isEmpty();
      assertThat(commandLine(server))
          .contains("-XX:AOTCache=" + cache, "-XX:TieredStopAtLevel=1", "-jar")
          .endsWith(SERVER.toArray(String[]::new));
      assertServes(server);
    }
    assertThat(cache).as("a cache that was accepted").exists();
  }

  @Test
  void aDurableServerGetsTheCompilersOptionsWithoutACache() throws Exception {
    Files.writeString(caches, "a file");
    try (JarProcess server = start(List.of("dev", "--secure-port", "0", "--data-dir", "data"))) {
      server.readyLine();
      assertThat(commandLine(server)).containsAll(ServerJvm.COMPILER_OPTIONS);
      assertServes(server);
    }
  }

  @Test
  void aBrokenCacheIsRemovedAndNotMissed() throws Exception {
    reserveCache();
    Files.writeString(cache, "no cache");
    Files.setLastModifiedTime(cache, FileTime.from(Instant.EPOCH));
    try (JarProcess server = start(SERVER)) {
      server.readyLine();
      Polling.eventually(() -> Files.notExists(cache));
      assertServes(server);
    }
  }

  @Test
  void aFolderThatCannotBeWrittenIsNotMissed() throws Exception {
    Files.writeString(caches, "a file");
    try (JarProcess server = start(SERVER)) {
      server.readyLine();
      assertServes(server);
    }
  }

  @Test
  void aMistakeHasTheSameStatus() throws Exception {
    List<String> mistaken = new ArrayList<>(SERVER);
    mistaken.add("--bogus");
    try (JarProcess server = start(mistaken)) {
      assertThat(server.awaitExit(Duration.ofSeconds(30))).isEqualTo(2);
      assertThat(server.complaints()).startsWith("binnacle: unknown flag --bogus");
    }
  }

  @Test
  void ofTwoFirstServersOneMakesTheCache() throws Exception {
    try (JarProcess one = startTraining(SERVER);
        JarProcess two =
            startTraining(
                List.of("dev", "--ephemeral", "--secure-port", "0", "--data-dir", "other"))) {
      one.readyLine();
      two.readyLine();
      Polling.eventually(TRAINING, () -> Files.exists(cache));
      assertServes(one);
      assertServes(two);
    }
    assertThat(loadLog(cache)).contains("Opened AOT cache").doesNotContain("AOT code entries");
    try (JarProcess server = start(SERVER)) {
      server.readyLine();
      assertThat(commandLine(server)).contains("-XX:AOTCache=" + cache);
      assertServes(server);
    }
    assertThat(cache).exists();
  }

  @Test
  void aKilledProcessTreeDoesNotDelayTheNextTraining() throws Exception {
    try (JarProcess server = startTraining(SERVER)) {
      ProcessHandle training = trainingOf(server);
      List<ProcessHandle> tree = server.process().descendants().toList();
      training.destroyForcibly();
      tree.forEach(ProcessHandle::destroyForcibly);
      assertServes(server);
    }
    assertThat(cache).doesNotExist();
    try (JarProcess server = startTraining(SERVER)) {
      Polling.eventually(TRAINING, () -> Files.exists(cache));
      assertServes(server);
    }
    List<Path> remaining = List.of(cache, cache.resolveSibling("training.lock"));
    Polling.eventually(() -> DurableDirectory.list(caches.resolve("binnacle")).equals(remaining));
  }

  @Test
  void theCommandBuildsTheCacheEvenAfterAFailedTraining() throws Exception {
    try (JarProcess server = startTraining(SERVER)) {
      // As the kernel does when it runs out of memory.
      trainingOf(server).destroyForcibly();
      Polling.eventually(() -> server.process().children().findAny().isEmpty());
      assertThat(failureFile()).content().contains("exited with status 137");
      assertServes(server);
    }
    ProcessResult built = run("aot-cache", "--ephemeral");
    assertThat(built).isEqualTo(new ProcessResult(0, cache + "\n", ""));
    assertThat(loadLog(cache)).contains("Opened AOT cache").doesNotContain("AOT code entries");

    FileTime time = Files.getLastModifiedTime(cache);
    assertThat(run("aot-cache", "--ephemeral")).isEqualTo(built);
    assertThat(Files.getLastModifiedTime(cache)).isEqualTo(time);
  }

  /// Returns what a JVM logs that would load machine code from a cache if there were any.
  private static String loadLog(Path cache) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process jvm =
        new ProcessBuilder(
                java,
                "-XX:AOTCache=" + cache,
                "-Xlog:aot=info,aot+codecache+init=debug",
                "-jar",
                JarServer.jar().toString(),
                "--version")
            .redirectErrorStream(true)
            .start();
    return new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
