package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a server does when its disk stops responding.
@Tag(Tier.FULL)
class StuckDiskIT {
  private static final String SOURCE =
      "distribution/src/test/resources/io/binnacle/distribution/jar/stuck-disk.c";
  private static final String STALLED = "StallWatchdog the server is stalled";

  @TempDir Path folder;
  private final Map<String, String> environment = new HashMap<>(JarServer.WITHOUT_CONTROLLERS);

  @BeforeEach
  void compileLibrary() throws Exception {
    String library = folder.resolve("stuck-disk.so").toString();
    List<String> command =
        List.of(
            "gcc",
            "-Wall",
            "-Werror",
            "-shared",
            "-fPIC",
            "-o",
            library,
            Checkout.resolve(SOURCE).toString());
    ProcessResult compiled = ProcessResult.of(command, folder, Map.of(), "", Duration.ofMinutes(1));
    assertThat(compiled.status()).as(compiled.err()).isZero();
    environment.put("LD_PRELOAD", library);
  }

  @Test
  void aStuckLeaderIsReplacedAndRecovers() throws Exception {
    try (JarProcess first = member("n1", "--init");
        JarProcess second = join("n2", first);
        JarProcess third = join("n3", first)) {
      Map<String, JarProcess> members =
          new HashMap<>(Map.of("n1", first, "n2", second, "n3", third));
      for (JarProcess member : members.values()) {
        eventually(() -> isWritable(member));
      }
      String name =
          run("member", "list")
              .lines()
              .filter(line -> line.contains(" leader "))
              .findFirst()
              .orElseThrow()
              .substring(0, 2);
      JarProcess leader = Objects.requireNonNull(members.remove(name));

      Path stuck = Files.createFile(folder.resolve(name).resolve("stuck"));

      for (JarProcess follower : members.values()) {
        eventually(() -> isWritable(follower));
      }
      eventually(() -> leader.complaints().contains(STALLED));
      assertThat(status(leader, "/readyz")).isEqualTo(500);

      Files.delete(stuck);

      eventually(() -> isWritable(leader) && status(leader, "/readyz") == 200);
    }
  }

  @Test
  void aStuckServerLogsItsThreadsAndEndsAfterSigterm() throws Exception {
    try (JarProcess server = start("single", List.of("dev", "--store=h2"))) {
      assertThat(status(server, "/readyz")).isEqualTo(200);
      Files.createFile(folder.resolve("single/stuck"));

      assertThat(isWritable(server)).isFalse();
      eventually(() -> server.complaints().contains("CommitWriter.writeBatch"));

      assertThat(server.stop()).isEqualTo(1);
      assertThat(server.complaints())
          .containsOnlyOnce(STALLED)
          .contains("binnacle: the server did not stop within 10 s");
    }
  }

  private JarProcess join(String name, JarProcess first) throws Exception {
    String address = first.address();
    String[] token = run("member", "token").strip().split(" ", -1);
    return member(name, "--join", address, "--token", token[0], "--ca-hash", token[1]);
  }

  private JarProcess member(String name, String... more) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("server", "--name=" + name, "--peer-port=" + ReservedPorts.next()));
    arguments.addAll(List.of(more));
    return start(name, arguments);
  }

  private JarProcess start(String name, List<String> command) throws IOException {
    List<String> arguments = new ArrayList<>(command);
    arguments.addAll(List.of("--bind-address=127.0.0.1", "--secure-port=0", "--data-dir=data"));
    return JarProcess.start(
        JarProcess.java(),
        Files.createDirectory(folder.resolve(name)),
        environment,
        arguments.toArray(String[]::new));
  }

  private String run(String command, String subcommand) throws Exception {
    ProcessResult result = JarProcess.run(folder, command, subcommand, "--data-dir=n1/data");
    assertThat(result.status()).as(result.err()).isZero();
    return result.out();
  }

  private static int status(JarProcess server, String path) throws Exception {
    try (AdminClient admin = server.admin()) {
      return admin.get(path).statusCode();
    }
  }

  private static boolean isWritable(JarProcess server) throws Exception {
    try (AdminClient admin = server.admin()) {
      String body = "{\"metadata\":{\"generateName\":\"n-\"}}";
      return admin.post("/api/v1/namespaces?timeout=5s", body).statusCode() == 201;
    }
  }
}
