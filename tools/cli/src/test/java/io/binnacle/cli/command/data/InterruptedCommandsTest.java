package io.binnacle.cli.command.data;

import static io.binnacle.cli.command.data.InterceptedCommands.ENOSPC;
import static io.binnacle.cli.command.data.InterceptedCommands.EXDEV;
import static io.binnacle.cli.command.data.InterceptedCommands.PROCEED;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.cli.command.data.InterceptedCommands.FileOperation;
import io.binnacle.cli.command.data.InterceptedCommands.Interceptor;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.ReadAccess;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Kills every command that writes a data directory at each of its file operations, and fills the
/// disk at each. Afterwards the directory has the old state or the complete new one, and running
/// the command again produces the new state. The full tier checks a sample of the operations.
@Tag(Tier.FULL)
@Tag(Suite.FAULTS)
class InterruptedCommandsTest {
  private static final String NO_DATA = "no data";
  private static final int SAMPLE = TestRun.current().count(1, Integer.MAX_VALUE);
  private static final long SEED = TestRun.current().seed(InterruptedCommandsTest.class, 1);

  @SuppressWarnings("NullAway.Init")
  @TempDir
  private static Path folder;

  @SuppressWarnings("NullAway.Init")
  private static InterceptedCommands child;

  @SuppressWarnings("NullAway.Init")
  private static PluginRegistry plugins;

  /// Describes what a server would find in a data directory.
  @FunctionalInterface
  interface StateReader {
    String read(Path data) throws Exception;
  }

  /// @param initial the directory below `folder` that is copied before each run
  /// @param crossesFileSystems the renames that fail because `DATA/store` is a mount point
  record Scenario(
      String name,
      String initial,
      StateReader state,
      Predicate<FileOperation> crossesFileSystems,
      List<String> command) {
    Scenario(String name, String initial, StateReader state, String... command) {
      this(name, initial, state, _ -> false, List.of(command));
    }

    Scenario intoMountPoint() {
      return new Scenario(
          name + " into a mount point",
          initial,
          state,
          operation ->
              operation.name().equals("rename")
                  && operation.path().toString().contains("restore.ready/store/"),
          command);
    }

    List<String> arguments(Path data) {
      return Stream.concat(command.stream(), Stream.of("--data-dir=" + data)).toList();
    }

    @Override
    public String toString() {
      return name;
    }
  }

  @BeforeAll
  static void createInputs() throws Exception {
    folder = folder.toRealPath();
    child = new InterceptedCommands(folder, intercepted());
    plugins =
        PluginRegistry.load(
            InterruptedCommandsTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE);
    EtcdSnapshotCommandsTest.unpackSample(folder);
    DurableDirectory.make(folder.resolve("empty"), ReadAccess.OWNER);
    try (ServerHere _ = startServer(folder.resolve("h2"))) {
      ServerHere.run("backup", path("backup"), "--data-dir=" + path("h2"), "--include-keys=false");
      Files.write(folder.resolve("key"), new byte[32]);
      ServerHere.run(
          "backup", path("with-keys"), "--data-dir=" + path("h2"), "--key-file=" + path("key"));
    }
    ServerHere.run("restore", path("backup"), "--store=raft-mapdb", "--data-dir=" + path("raft"));
    try (StoreOnlyMember a = StoreOnlyMember.start(folder, "a", ReservedPorts.next(), "--init")) {
      a.addMember("b").close();
    }
  }

  @AfterAll
  static void close() {
    child.close();
    plugins.close();
  }

  static Stream<Scenario> scenarios() {
    StateReader store = InterruptedCommandsTest::readStore;
    StateReader pki = InterruptedCommandsTest::readPki;
    String snapshot = "--etcd-snapshot=" + path("snapshot.db");
    String keys = "--pki=" + path("pki");
    String encryption = "--encryption-provider-config=" + path("encryption.yaml");
    String report = ServerHere.run("recover", "--data-dir=" + path("b"));
    String confirm = "--confirm=" + report.substring(report.lastIndexOf(' ')).strip();
    Scenario restoreH2 = new Scenario("restore h2", "empty", store, "restore", path("backup"));
    return Stream.of(
            restoreH2,
            restoreH2.intoMountPoint(),
            new Scenario(
                "restore raft-mapdb",
                "empty",
                store,
                "restore",
                path("backup"),
                "--store=raft-mapdb"),
            new Scenario(
                "restore with keys",
                "empty",
                store,
                "restore",
                path("with-keys"),
                "--key-file=" + path("key")),
            new Scenario(
                "import",
                "empty",
                store,
                "import",
                snapshot,
                keys,
                encryption,
                "--kubernetes-version=1.36",
                "--allow-incomplete"),
            new Scenario(
                "import store-only",
                "empty",
                store,
                "import",
                snapshot,
                keys,
                "--store-only",
                "--store=h2"),
            new Scenario("migrate to raft-mapdb", "h2", store, "migrate", "--to=raft-mapdb"),
            new Scenario("migrate to h2", "raft", store, "migrate", "--to=h2"),
            new Scenario("recover", "b", store, "recover", confirm, "--assume-stopped=a"),
            new Scenario("certs renew", "h2", pki, "certs", "renew"))
        .filter(scenario -> TestRun.current().includes(scenario.name()));
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void leavesTheOldOrTheNewStateAndCanRunAgain(Scenario scenario) throws Exception {
    String oldState = scenario.state().read(copyOf(folder.resolve(scenario.initial())));
    List<FileOperation> operations = new ArrayList<>();
    List<Path> killed = new ArrayList<>();
    CommandRun complete =
        run(
            scenario,
            operation -> {
              operations.add(operation);
              killed.add(copyOf(intercepted().resolve("data")));
              return PROCEED;
            });
    assertThat(complete.status()).as(complete.err()).isZero();
    assertThat(operations).extracting(FileOperation::name).contains("create", "write", "rename");
    Expected expected = new Expected(scenario, oldState, scenario.state().read(result()));

    for (int index : sample(operations.size())) {
      expected.check(killed.get(index), "killed before " + operations.get(index));
      AtomicInteger count = new AtomicInteger();
      CommandRun run =
          run(
              scenario,
              operation ->
                  count.getAndIncrement() >= index && needsSpace(operation) ? ENOSPC : PROCEED);
      String fault = "disk full from " + operations.get(index) + ": " + run.err();
      if (run.status() == ExitStatus.CLEAN) {
        assertThat(scenario.state().read(result())).as(fault).isEqualTo(expected.newState());
      } else {
        assertThat(run.err()).as(fault).containsIgnoringCase("no space left on device");
        expected.check(result(), fault);
      }
    }
  }

  private record Expected(Scenario scenario, String oldState, String newState) {
    void check(Path data, String fault) throws Exception {
      // On a copy, because reading the state finishes what the command left undone.
      String state = scenario.state().read(copyOf(data));
      assertThat(state).as(fault).isIn(oldState, newState);
      CommandRun again = CommandRun.of(folder, scenario.arguments(data).toArray(String[]::new));
      if (state.equals(oldState)) {
        assertThat(again.status()).as("%s; then %s", fault, again.err()).isZero();
      } else if (again.status() != ExitStatus.CLEAN) {
        assertThat(again.err())
            .as(fault)
            .containsAnyOf("already contains a store", "has no other members");
      }
      assertThat(scenario.state().read(data)).as(fault).isEqualTo(newState);
    }
  }

  private static boolean needsSpace(FileOperation operation) {
    return !Set.of("delete", "truncate").contains(operation.name());
  }

  private static List<Integer> sample(int operations) {
    List<Integer> indexes = new ArrayList<>(IntStream.range(0, operations).boxed().toList());
    Collections.shuffle(indexes, new Random(SEED + operations));
    return indexes.stream().limit(SAMPLE).sorted().toList();
  }

  private static CommandRun run(Scenario scenario, Interceptor interceptor) throws IOException {
    Path data = Files.createDirectories(intercepted()).resolve("data");
    Files.move(copyOf(folder.resolve(scenario.initial())), data);
    CommandRun run =
        child.run(
            scenario.arguments(data),
            operation ->
                scenario.crossesFileSystems().test(operation)
                    ? EXDEV
                    : interceptor.before(operation));
    DurableDirectory.deleteTree(result());
    Files.move(data, result());
    return run;
  }

  /// Describes the store and the files that belong to it, if `verify` accepts the directory.
  private static String readStore(Path data) throws Exception {
    CommandRun verified = CommandRun.of(folder, "verify", data.toString());
    if (verified.status() != ExitStatus.CLEAN) {
      assertThat(verified.err()).containsAnyOf("there is no store", "has not finished");
      assertThat(data.resolve("pki")).doesNotExist();
      if (verified.err().contains("has not finished")) {
        assertThat(CommandRun.of(folder, "dev", "--data-dir=" + data).err())
            .contains("has not finished");
      }
      return NO_DATA;
    }
    String name = DataDirectory.storeIn(data, "none");
    try (OfflineStore store =
            OfflineStore.of(data, ExtensionChoice.of(ExtensionPoint.STORAGE, name, ""), plugins);
        Stream<Path> files = Files.walk(data)) {
      List<String> otherFiles =
          files
              .map(file -> data.relativize(file).toString())
              .filter(file -> !file.matches("(store|previous-\\d+)/.*"))
              .sorted()
              .toList();
      Salvage state = store.read(OutputStream.nullOutputStream());
      // Each restore takes another revision from the clock.
      String revision = state.revision() > 1_000_000_000 ? "raised" : "" + state.revision();
      return List.of(name, revision, state.keys(), state.replica(), otherFiles).toString();
    }
  }

  /// Returns the CA, if a server starts in the directory and accepts its administrator.
  private static String readPki(Path data) throws Exception {
    try (ServerHere server = startServer(data)) {
      assertThat(server.admin().get("/api/v1/namespaces/default").status()).isEqualTo(200);
    }
    return Files.readString(data.resolve("pki/ca.crt"));
  }

  private static ServerHere startServer(Path data) throws Exception {
    return ServerHere.start(
        data, "--store=h2", "--controllers=-*", "--scheduler=false", "--nodes=0");
  }

  private static Path copyOf(Path directory) throws IOException {
    Path copy = Files.createTempDirectory(folder, "copy").resolve("data");
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(directory.relativize(file)));
      }
    }
    return copy;
  }

  private static Path intercepted() {
    return folder.resolve("intercepted");
  }

  private static Path result() {
    return folder.resolve("result");
  }

  private static String path(String name) {
    return folder.resolve(name).toString();
  }
}
