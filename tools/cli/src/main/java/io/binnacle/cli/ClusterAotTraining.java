package io.binnacle.cli;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.server.ServerStarter;
import io.binnacle.cli.commandline.CommandLineInterface;
import io.binnacle.cli.jvm.AotTraining;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.JarLocation;
import io.binnacle.server.BinnacleServer;
import io.binnacle.spi.SpiException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Precedes the training run of servers that keep their data. It runs a cluster of two members in
/// this JVM, and sends its requests to the follower, so that the cache also has the code for
/// forwarding, replication and connections between members.
final class ClusterAotTraining {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
  private static final Duration START_LIMIT = Duration.ofMinutes(3);

  private ClusterAotTraining() {}

  static void run(Path work, int rounds) throws Exception {
    try (BinnacleServer leader = start(work, "a", List.of("--init"))) {
      String[] token = createToken(work.resolve("a"));
      List<String> join =
          List.of("--join=" + leader.address(), "--token=" + token[0], "--ca-hash=" + token[1]);
      try (BinnacleServer _ = start(work, "b", join);
          ApiClient follower = ApiClient.of(work.resolve("b/admin.kubeconfig"))) {
        write(follower, rounds);
      }
    }
  }

  private static BinnacleServer start(Path work, String name, List<String> entrance)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    List<String> command =
        new ArrayList<>(List.of("server", "--controllers=-*", "--scheduler=false"));
    command.add("--name=" + name);
    command.add("--data-dir=" + work.resolve(name));
    command.add("--plugins-dir=" + Files.createDirectories(work.resolve("no-plugins")));
    command.add("--secure-port=" + AotTraining.freePort());
    command.add("--peer-port=" + AotTraining.freePort());
    command.addAll(entrance);
    CompletableFuture<BinnacleServer> ready = new CompletableFuture<>();
    CommandLineInterface commands =
        commands(System.out, ServerStarter.of(BinnacleServer::begin, ready::complete));
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              int status = commands.run(command.toArray(String[]::new));
              ready.completeExceptionally(new IOException("a member exited with code " + status));
            });
    return ready.get(START_LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /// Returns a join token and the hash of the CA.
  private static String[] createToken(Path data) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
    if (commands(printed, BinnacleServer::begin).run("member", "token", "--data-dir=" + data)
        != 0) {
      throw new IOException("cannot create a join token");
    }
    return out.toString(StandardCharsets.UTF_8).strip().split(" ", -1);
  }

  private static CommandLineInterface commands(PrintStream out, ServerStarter starter) {
    return new CommandLineInterface(
        new CommandEnvironment(out, System.err, Map.of(), JarLocation.folder()), starter);
  }

  /// Creates objects in JSON, as kubectl does, and updates them in protobuf, as kubelets do.
  private static void write(ApiClient client, int rounds) throws SpiException, IOException {
    Map<String, String> headers = Map.of("Accept", PROTOBUF, "Content-Type", PROTOBUF);
    for (int i = 0; i < rounds; i++) {
      String object =
          "{\"metadata\": {\"name\": \"map-%d\"}, \"data\": {\"state\": \"first\"}}".formatted(i);
      client.send("POST", CONFIG_MAPS, "application/json", object);
      String path = CONFIG_MAPS + "/map-" + i;
      try (InputStream stored = client.exchange("GET", path, headers, new byte[0]).body()) {
        // A value of the same length keeps the message valid.
        byte[] changed =
            new String(stored.readAllBytes(), StandardCharsets.ISO_8859_1)
                .replace("first", "later")
                .getBytes(StandardCharsets.ISO_8859_1);
        client.exchange("PUT", path, headers, changed).body().close();
      }
    }
  }
}
