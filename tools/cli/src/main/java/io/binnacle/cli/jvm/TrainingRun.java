package io.binnacle.cli.jvm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.launcher.Launcher;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// The work of the process whose JVM writes the AOT cache. It starts a server and sends it the
/// [AotTrainingRequests], so that the JVM records which classes and methods are used, and how
/// often.
public final class TrainingRun {
  private static final long LIMIT_MINUTES = 10;
  private static final long POLL_MILLIS = 20;

  private TrainingRun() {}

  /// For the cache of the tests, which have a durable server with few requests.
  ///
  /// @param arguments a directory for the server's data; how many times requests are repeated
  public static void main(String[] arguments) throws Exception {
    run(AotTraining.DURABLE, Path.of(arguments[0]), Integer.parseInt(arguments[1]));
  }

  /// Ends the process.
  ///
  /// @param data a directory for the server's data, which is created
  public static void run(AotTraining training, Path data, int rounds) throws Exception {
    Thread.ofPlatform().daemon().start(TrainingRun::haltAfterLimit);
    // Few tests use the etcd API, and all would wait for its classes.
    Optional<AotTrainingEtcdRequests> etcd =
        training == AotTraining.DURABLE
            ? Optional.of(new AotTrainingEtcdRequests())
            : Optional.empty();
    Thread.ofPlatform().daemon().start(() -> sendRequestsAndExit(data, etcd, rounds));
    // The user's plugins shall not run here: a controller may change things outside the cluster.
    Path plugins = Files.createDirectories(data.resolveSibling("no-plugins"));
    List<String> command =
        new ArrayList<>(
            List.of(
                "dev",
                "--secure-port=0",
                "--data-dir=" + data,
                "--plugins-dir=" + plugins,
                training.serverFlag()));
    etcd.map(AotTrainingEtcdRequests::serverFlag).ifPresent(command::add);
    Launcher.main(command.toArray(String[]::new));
  }

  private static void haltAfterLimit() {
    try {
      TimeUnit.MINUTES.sleep(LIMIT_MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    System.err.println("the training did not finish in " + LIMIT_MINUTES + " minutes");
    Runtime.getRuntime().halt(1);
  }

  /// Sends requests as soon as the server's kubeconfig exists, and then stops the server as a
  /// signal would.
  private static void sendRequestsAndExit(
      Path data, Optional<AotTrainingEtcdRequests> etcd, int rounds) {
    Path kubeconfig = data.resolve("admin.kubeconfig");
    try {
      while (Files.notExists(kubeconfig)) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      try (ApiClient client = ApiClient.of(kubeconfig)) {
        AotTrainingRequests.send(client, rounds);
        new AotTrainingWorkloads(client).send(rounds);
      }
      if (etcd.isPresent()) {
        etcd.get().send(data, rounds);
      }
    } catch (SpiException | IOException | InterruptedException | RuntimeException e) {
      System.err.println("the training requests failed: " + e);
      // A normal exit would write an incomplete cache.
      Runtime.getRuntime().halt(1);
    }
    System.exit(0);
  }
}
