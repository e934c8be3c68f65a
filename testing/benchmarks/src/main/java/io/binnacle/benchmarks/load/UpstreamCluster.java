package io.binnacle.benchmarks.load;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/// Runs upstream Kubernetes on the loopback interface: etcd, which syncs to disk, kube-apiserver
/// and, if requested, kube-controller-manager and kube-scheduler. Used by one thread, except for
/// the measurements.
public final class UpstreamCluster implements ControlPlane {
  public static final List<String> PROGRAMS =
      List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(25);
  private static final int LOG_LINES = 10;

  private final Path programs;
  private final Setup setup;
  private final Path directory;
  private final int port;
  private final int etcdPort;
  private final String token = UUID.randomUUID().toString();
  private final Map<String, Process> processes = new LinkedHashMap<>();
  private Duration startTime = Duration.ZERO;

  private UpstreamCluster(Path programs, Setup setup) throws IOException {
    this.setup = setup;
    this.programs = programs;
    this.port = freePort();
    this.etcdPort = freePort();
    this.directory = Files.createTempDirectory("upstream-load-");
  }

  /// Starts etcd and kube-apiserver, and waits until `/readyz` succeeds.
  ///
  /// @param programs the directory of the programs
  static UpstreamCluster apiServer(Path programs, ExecutorService threads) throws Exception {
    return start(programs, threads, Optional.empty(), Setup.NONE);
  }

  /// Also starts kube-controller-manager and kube-scheduler, with their QPS limits lifted.
  ///
  /// @param controllers the value of `--controllers`
  static UpstreamCluster withControllers(Path programs, ExecutorService threads, String controllers)
      throws Exception {
    return start(programs, threads, Optional.of(controllers), Setup.NONE);
  }

  /// What a benchmark adds to the usual configuration.
  ///
  /// @param files are copied to the programs' directory, where `apiserver.crt`, `apiserver.key` and
  ///   `tokens.csv` take effect
  public record Setup(List<Path> files, List<String> apiServerFlags, List<String> controllerFlags) {
    static final Setup NONE = new Setup(List.of(), List.of(), List.of());
  }

  public static UpstreamCluster start(
      Path programs, ExecutorService threads, Optional<String> controllers, Setup setup)
      throws Exception {
    UpstreamCluster cluster = new UpstreamCluster(programs, setup);
    try {
      cluster.writeCredentials();
      long began = System.nanoTime();
      cluster.startEtcd(List.of("--listen-peer-urls=http://127.0.0.1:0"));
      cluster.startApiServer(controllers.isPresent(), threads);
      cluster.startTime = Duration.ofNanos(System.nanoTime() - began);
      if (controllers.isPresent()) {
        cluster.startControllers(controllers.get(), /* electsLeader= */ false);
      }
      return cluster;
    } catch (Exception e) {
      cluster.close();
      throw e;
    }
  }

  /// Starts three of each program. As with kubeadm, each kube-apiserver uses its own etcd member.
  ///
  /// @param controllers the value of `--controllers`; empty for only etcd and kube-apiserver
  static ThreeServers three(Path programs, ExecutorService threads, Optional<String> controllers)
      throws Exception {
    Map<String, String> peers = new LinkedHashMap<>();
    for (String name : ThreeServers.NAMES) {
      peers.put(name, "http://127.0.0.1:" + freePort());
    }
    String all =
        peers.entrySet().stream()
            .map(peer -> peer.getKey() + "=" + peer.getValue())
            .collect(Collectors.joining(","));
    ThreeServers cluster = new ThreeServers();
    List<UpstreamCluster> members = new ArrayList<>();
    try {
      for (Map.Entry<String, String> peer : peers.entrySet()) {
        UpstreamCluster member = new UpstreamCluster(programs, Setup.NONE);
        cluster.add(member, member::isEtcdLeader);
        members.add(member);
        member.writeCredentials();
        member.startEtcd(
            List.of(
                "--name=" + peer.getKey(),
                "--listen-peer-urls=" + peer.getValue(),
                "--initial-advertise-peer-urls=" + peer.getValue(),
                "--initial-cluster=" + all));
      }
      for (UpstreamCluster member : members) {
        member.startApiServer(controllers.isPresent(), threads);
        if (controllers.isPresent()) {
          member.startControllers(controllers.get(), /* electsLeader= */ true);
        }
      }
      return cluster;
    } catch (Exception e) {
      cluster.close();
      throw e;
    }
  }

  private boolean isEtcdLeader() throws IOException {
    try (InputStream metrics = URI.create(etcdAddress() + "/metrics").toURL().openStream()) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
          .contains("\netcd_server_is_leader 1");
    }
  }

  public int etcdPort() {
    return etcdPort;
  }

  private String etcdAddress() {
    return "http://127.0.0.1:" + etcdPort;
  }

  private void writeCredentials() throws IOException, GeneralSecurityException {
    for (Path file : setup.files()) {
      Files.copy(file, directory.resolve(file.getFileName()));
    }
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(2048);
    String key =
        Base64.getMimeEncoder().encodeToString(keys.generateKeyPair().getPrivate().getEncoded());
    Files.writeString(
        directory.resolve("sa.key"),
        "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
    Files.writeString(
        directory.resolve("tokens.csv"),
        token + ",admin,admin,system:masters\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    Files.writeString(
        directory.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        clusters: [{name: a, cluster: {server: "%s", certificate-authority: apiserver.crt}}]
        users: [{name: a, user: {token: "%s"}}]
        contexts: [{name: a, context: {cluster: a, user: a}}]
        current-context: a
        """
            .formatted(address(), token));
  }

  private void startEtcd(List<String> peerFlags) throws IOException, InterruptedException {
    List<String> flags = new ArrayList<>(peerFlags);
    flags.addAll(
        List.of(
            "--data-dir=etcd",
            "--listen-client-urls=" + etcdAddress(),
            "--advertise-client-urls=" + etcdAddress()));
    launch("etcd", flags);
    await("etcd", () -> isListening(etcdPort));
  }

  private void startApiServer(boolean hasControllers, ExecutorService threads)
      throws IOException, InterruptedException {
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--etcd-servers=" + etcdAddress(),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=.",
                "--token-auth-file=tokens.csv",
                "--authorization-mode=RBAC",
                // Without controllers, no namespace has the default ServiceAccount that pods need.
                "--disable-admission-plugins=" + (hasControllers ? "" : "ServiceAccount"),
                "--service-cluster-ip-range=10.96.0.0/16",
                "--service-account-issuer=https://127.0.0.1",
                "--service-account-key-file=sa.key",
                "--service-account-signing-key-file=sa.key"));
    flags.addAll(setup.apiServerFlags());
    launch("kube-apiserver", flags);
    // It writes its certificate after it starts listening, and the key after the certificate.
    await(
        "kube-apiserver",
        () -> Files.exists(directory.resolve("apiserver.key")) && isListening(port));
    try (ApiClient client = connect(threads)) {
      await("kube-apiserver", () -> client.status("/readyz") == 200);
    }
  }

  private void startControllers(String controllers, boolean electsLeader) throws IOException {
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--kubeconfig=kubeconfig",
                "--kube-api-qps=5000",
                "--kube-api-burst=5000",
                // On a busy machine, they can lose their Leases and exit.
                "--leader-elect=" + electsLeader,
                "--secure-port=0"));
    launch("kube-scheduler", flags);
    flags.add("--controllers=" + controllers);
    flags.addAll(setup.controllerFlags());
    launch("kube-controller-manager", flags);
  }

  private void launch(String program, List<String> flags) throws IOException {
    List<String> command = new ArrayList<>(flags);
    command.addFirst(programs.resolve(program).toString());
    processes.put(
        program,
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(program + ".log").toFile())
            .start());
  }

  private void await(String program, BooleanSupplier isReady)
      throws IOException, InterruptedException {
    if (!Deadline.after(START_LIMIT).await(POLL, () -> hasExited() || isReady.getAsBoolean())
        || hasExited()) {
      throw new IOException(program + " did not become ready");
    }
  }

  private boolean hasExited() {
    return !processes.values().stream().allMatch(Process::isAlive);
  }

  public static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static boolean isListening(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public String address() {
    return "https://127.0.0.1:" + port;
  }

  @Override
  public Duration startTime() {
    return startTime;
  }

  @Override
  public ApiClient connect(ExecutorService threads) {
    try {
      SSLContext tls =
          AdminTlsContext.trusting(Files.readAllBytes(directory.resolve("apiserver.crt")));
      return new ApiClient(tls, address(), threads, Optional.of(token));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("cannot read kube-apiserver's certificate", e);
    }
  }

  @Override
  public double cpuMillis() {
    return processes.values().stream().mapToDouble(ProcessUsage::cpuMillis).sum();
  }

  @Override
  public double residentMebibytes() throws IOException {
    double sum = 0;
    for (Process process : processes.values()) {
      sum += ProcessUsage.residentMebibytes(process);
    }
    return sum;
  }

  /// Also prints the end of the log of each program that has exited early.
  @Override
  public void close() throws IOException {
    List<String> exited =
        processes.entrySet().stream()
            .filter(program -> !program.getValue().isAlive())
            .map(Map.Entry::getKey)
            .toList();
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(process -> process.onExit().join());
    for (String program : exited) {
      List<String> log = Files.readAllLines(directory.resolve(program + ".log"));
      System.err.println(program + " exited:");
      log.stream().skip(Math.max(0, log.size() - LOG_LINES)).forEach(System.err::println);
    }
    ServerProcess.delete(directory);
  }
}
