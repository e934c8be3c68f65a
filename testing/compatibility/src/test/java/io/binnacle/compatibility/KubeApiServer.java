package io.binnacle.compatibility;

import io.binnacle.distribution.server.Served;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.TestHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// kube-apiserver itself, with its objects in servers of etcd's protocol.
final class KubeApiServer implements Served {
  static final String TOKEN = "administrator";

  private final Path folder;
  private final int port = ReservedPorts.next();
  private final List<String> command = new ArrayList<>();
  private Background process;

  private KubeApiServer(
      List<String> program, Path folder, List<EtcdEndpoint> stores, List<String> more)
      throws Exception {
    this.folder = Files.createDirectories(folder);
    EtcdEndpoint first = stores.getFirst();
    Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",admin,admin,system:masters\n");
    command.addAll(program);
    command.addAll(
        List.of(
            "--etcd-servers="
                + stores.stream().map(EtcdEndpoint::url).collect(Collectors.joining(",")),
            "--etcd-cafile=" + first.file("ca.crt"),
            "--etcd-certfile=" + first.file("client.crt"),
            "--etcd-keyfile=" + first.file("client.key"),
            "--bind-address=127.0.0.1",
            "--secure-port=" + port,
            "--cert-dir=.",
            "--token-auth-file=tokens.csv",
            "--authorization-mode=RBAC",
            "--service-cluster-ip-range=10.96.0.0/16",
            "--service-account-issuer=https://127.0.0.1",
            "--service-account-key-file=" + first.file("client.crt"),
            "--service-account-signing-key-file=" + first.file("client.key")));
    if (more.stream().noneMatch(flag -> flag.startsWith("--disable-admission-plugins="))) {
      // Nobody makes accounts without kube-controller-manager.
      command.add("--disable-admission-plugins=ServiceAccount");
    }
    command.addAll(more);
    process = Background.start(command, folder, Map.of());
  }

  /// Starts it, and waits until it is ready.
  static KubeApiServer ready(Path folder, List<EtcdEndpoint> stores, String... more)
      throws Exception {
    return ready(List.of(GoProgram.API_SERVER.path().toString()), folder, stores, List.of(more));
  }

  /// @param program the command before the flags
  static KubeApiServer ready(
      List<String> program, Path folder, List<EtcdEndpoint> stores, List<String> more)
      throws Exception {
    KubeApiServer server = new KubeApiServer(program, folder, stores, more);
    try {
      server.writeKubeconfig();
      server.awaitReady();
      return server;
    } catch (AssertionError | Exception e) {
      server.close();
      throw e;
    }
  }

  private void writeKubeconfig() throws IOException {
    String text =
        """
        apiVersion: v1
        kind: Config
        clusters: [{name: a, cluster: {server: "%s", certificate-authority: "%s"}}]
        users: [{name: a, user: {token: %s}}]
        contexts: [{name: a, context: {cluster: a, user: a}}]
        current-context: a
        """
            .formatted(address(), authority(), TOKEN);
    Files.writeString(kubeconfig(), text);
  }

  private void awaitReady() throws Exception {
    process.awaitOutput("Serving securely");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address() + "/readyz"))
            .header("Authorization", "Bearer " + TOKEN)
            .timeout(Duration.ofMinutes(1))
            .build();
    try (HttpClient http = TestHttp.client(authority())) {
      process.await(
          "readiness", () -> http.send(request, BodyHandlers.discarding()).statusCode() == 200);
    }
  }

  @Override
  public String address() {
    return "https://127.0.0.1:" + port;
  }

  @Override
  public Path kubeconfig() {
    return folder.resolve("kubeconfig");
  }

  @Override
  public Path authority() {
    return folder.resolve("apiserver.crt");
  }

  @Override
  public String log() throws IOException {
    return process.printed();
  }

  @Override
  public void stop() throws Exception {
    process.process().destroy();
    process.awaitEnd();
  }

  @Override
  public void kill() {
    process.close();
  }

  @Override
  public void revive() throws Exception {
    process = Background.start(command, folder, Map.of());
    awaitReady();
  }

  @Override
  public void close() {
    kill();
  }
}
