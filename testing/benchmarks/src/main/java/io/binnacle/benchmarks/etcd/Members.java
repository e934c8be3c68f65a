package io.binnacle.benchmarks.etcd;

import io.binnacle.launcher.ServerJvm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The processes of one side, and the load program that is their client. Used by one thread.
final class Members implements AutoCloseable {
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);
  private static final long POLL_MILLIS = 20;

  private final EtcdBenchmarkOptions options;
  private final Path folder;
  private final Path pki;
  private final List<Process> processes = new ArrayList<>();
  private final List<String> endpoints = new ArrayList<>();

  /// @param folder gets the data and the logs; both sides have the same, and so the same
  ///   certificates
  Members(EtcdBenchmarkOptions options, Path folder) {
    this.options = options;
    this.folder = folder;
    this.pki = folder.resolve("binnacle-0/pki/etcd");
  }

  void startBinnacle() throws IOException, InterruptedException {
    String first = "";
    for (int i = 0; i < options.members(); i++) {
      String name = "binnacle-" + i;
      int securePort = freePort();
      int port = freePort();
      List<String> command = jar("server", "--store-only", "--name=" + name, "--data-dir=" + name);
      command.addAll(1, options.jvmFlags());
      command.addAll(1, ServerJvm.COMPILER_OPTIONS);
      command.add("--secure-port=" + securePort);
      command.add("--peer-port=" + freePort());
      command.add("--etcd-port=" + port);
      if (i == 0) {
        command.add("--init");
        first = "https://127.0.0.1:" + securePort;
      } else {
        String[] token = run(jar("member", "token", "--data-dir=binnacle-0")).split("\\s", -1);
        command.addAll(List.of("--join", first, "--token", token[0], "--ca-hash", token[1]));
      }
      start(name, command, port);
      awaitLine(name, "binnacle serves etcd at");
    }
  }

  /// After Binnacle, which makes the certificates.
  void startEtcd() throws IOException, InterruptedException {
    List<String> peers = new ArrayList<>();
    List<String> cluster = new ArrayList<>();
    for (int i = 0; i < options.members(); i++) {
      peers.add("https://127.0.0.1:" + freePort());
      cluster.add("etcd-" + i + "=" + peers.getLast());
    }
    for (int i = 0; i < options.members(); i++) {
      int port = freePort();
      List<String> command =
          List.of(
              options.etcd().toString(),
              "--name=etcd-" + i,
              "--initial-cluster=" + String.join(",", cluster),
              "--listen-peer-urls=" + peers.get(i),
              "--initial-advertise-peer-urls=" + peers.get(i),
              "--peer-auto-tls",
              "--listen-client-urls=https://127.0.0.1:" + port,
              "--advertise-client-urls=https://127.0.0.1:" + port,
              // Without a port of its own for HTTP, etcd serves gRPC through a slower server.
              "--listen-client-http-urls=https://127.0.0.1:" + freePort(),
              "--enable-grpc-gateway=false",
              "--client-cert-auth",
              "--trusted-ca-file=" + pki.resolve("ca.crt"),
              "--cert-file=" + pki.resolve("server.crt"),
              "--key-file=" + pki.resolve("server.key"),
              // It would log each request that waits behind hundreds of others.
              "--warning-apply-duration=1m",
              "--warning-unary-request-duration=1m");
      start("etcd-" + i, command, port);
    }
    awaitLine("etcd-" + (options.members() - 1), "serving client traffic securely");
  }

  /// Runs the load program, and returns what it prints.
  String load(Duration each, List<String> works) throws IOException, InterruptedException {
    String pids = processes.stream().map(p -> "" + p.pid()).collect(Collectors.joining(","));
    List<String> command = new ArrayList<>();
    command.add(options.load().toString());
    command.add("-endpoints=" + String.join(",", endpoints));
    command.addAll(List.of("-pki=" + pki, "-pids=" + pids, "-duration=" + each.toMillis() + "ms"));
    command.addAll(works);
    return run(command);
  }

  private List<String> jar(String... words) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command = new ArrayList<>(List.of(java, "-jar", options.jar().toString()));
    command.addAll(List.of(words));
    return command;
  }

  private ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    // No process shall make a cache of classes beside the measurement.
    builder.environment().put(ServerJvm.FAST_START_VARIABLE, "false");
    return builder;
  }

  private void start(String name, List<String> command, int port) throws IOException {
    processes.add(
        builder(command).redirectErrorStream(true).redirectOutput(log(name).toFile()).start());
    endpoints.add("127.0.0.1:" + port);
  }

  private Path log(String name) {
    return folder.resolve(name + ".txt");
  }

  private void awaitLine(String name, String line) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + READY_TIMEOUT.toNanos();
    while (!Files.readString(log(name)).contains(line)) {
      if (!processes.getLast().isAlive() || System.nanoTime() - deadline > 0) {
        throw new IOException(name + " did not become ready; see " + log(name));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private String run(List<String> command) throws IOException, InterruptedException {
    Process process = builder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(command + " has failed; see " + folder);
    }
    return output;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() {
    for (Process process : processes) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }
}
