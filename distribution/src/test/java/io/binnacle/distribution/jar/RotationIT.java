package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.files.PemFile;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestHttp;
import io.binnacle.testing.Tier;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.ServingIdentity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The rotation of the authorities as `docs/security/certificates.md` describes it, while clients
/// write.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class RotationIT {
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "BINNACLE_CONTROLLERS",
          "root-ca-certificate-publisher-controller,serviceaccount-token-controller,"
              + "certificatesigningrequest-signing-controller",
          "BINNACLE_SCHEDULER",
          "false",
          "BINNACLE_NODES",
          "0");
  private static final String DEFAULT = "/api/v1/namespaces/default/";
  private static final String ROOT_CA = DEFAULT + "configmaps/kube-root-ca.crt";
  private static final String TOKEN_SECRET = DEFAULT + "secrets/pod";
  private static final String AUTHENTICATION =
      "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication";
  private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
  private static final String REQUEST_OF_BOB =
      """
      -----BEGIN CERTIFICATE REQUEST-----
      MIHIMHACAQAwDjEMMAoGA1UEAwwDYm9iMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcD
      QgAEY43pQrmFV/e99dyPLgtusrKEmE5IfjTlWK0d2XdAzA5Xz9dwHyiIoWJDSxa6
      ntcA2jar6nzBKGZ9n+AwaANSnaAAMAoGCCqGSM49BAMCA0gAMEUCIC4C1KPOcxB6
      zpHq8J8Z+n6PbChdw/Yf4d/qIgoklt08AiEA/d2premQu/rZgvvsgwMVc8HJdmNl
      wUgZ2Cce29lCnnA=
      -----END CERTIFICATE REQUEST-----
      """;

  @TempDir private Path folder;

  private final Map<String, List<String>> commandLines = new HashMap<>();
  private final Map<String, JarProcess> nodes = new HashMap<>();
  private final List<ContinuousClient> clients = new ArrayList<>();

  @AfterEach
  void stop() throws IOException {
    clients.forEach(ContinuousClient::close);
    for (JarProcess node : nodes.values()) {
      node.close();
    }
  }

  @Test
  void threeNodesOfWhichOneMissesEveryPhaseAndAFourthThatJoins() throws Exception {
    startNode("a", List.of("--init", "--etcd-port=0"));
    startNode("b", joinFlags());
    startNode("c", joinFlags());
    String oldAuthority = file("a", "ca.crt");
    String etcdAuthority = file("a", "etcd/ca.crt");
    createAccounts();
    ServingIdentity oldAdmin = adminCertificate();
    Path oldAnn = createKubeconfig("old-ann");
    Path oldPod = startPod("old-pod");
    keepWriting(kubeconfig("a"));
    keepWriting(kubeconfig("b"));
    List<ContinuousClient> unaware = List.of(keepWriting(oldAnn), keepWriting(oldPod));

    killC();
    assertThat(failure("start")).contains("started, but not yet on these servers: c (");
    assertThat(failure("switch")).contains("do not trust the new CAs yet: c (");
    restart("c");
    assertThat(rotate("start")).contains("all servers trust");
    assertThat(CaHash.ofAll(file("c", "ca.crt"))).hasSize(2);
    awaitPublished();
    List<String> joinByOldHash = new ArrayList<>(joinFlags());

    killC();
    assertThat(failure("switch")).contains("switched, but not yet on these servers: c (");
    assertThat(failure("finish")).contains("do not use the new CAs yet: c (");
    joinByOldHash.add("--learner");
    startNode("d", joinByOldHash);
    restart("c");
    assertThat(rotate("switch")).contains("all servers use");
    awaitPublished();
    assertRequestsAreSignedByTheFirstAuthority();

    assertThat(failure("finish")).contains("the switch was");
    Polling.eventually(() -> failure("finish", "--unused-for=20s").contains("old CA: CN=ann"));
    assertThat(rotate("status")).contains("old certificate of CN=ann");
    keepWriting(createKubeconfig("new-ann"));
    keepWriting(startPod("new-pod"));
    unaware.forEach(ContinuousClient::close);

    killC();
    assertThat(failure("finish", "--unused-for=0s")).contains("not yet on these servers: c (");
    restart("c");
    assertThat(rotate("finish")).contains("all servers have removed the old");
    awaitPublished();

    for (String name : nodes.keySet()) {
      assertThat(status(name, oldAdmin)).as(name).isEqualTo(401);
      assertThat(status(name, adminCertificate())).as(name).isEqualTo(200);
      assertThat(file(name, "ca.crt")).isEqualTo(file("a", "ca.crt")).doesNotContain(oldAuthority);
      assertThat(file(name, "peer-ca.crt")).isEqualTo(file("a", "peer-ca.crt"));
      assertThat(file(name, "etcd/ca.crt")).isEqualTo(etcdAuthority);
      assertThat(folder.resolve(name).resolve("pki/rotation.json")).doesNotExist();
      assertThat(node(name).complaints()).as(name).doesNotContain("rejected a peer", "ERROR");
    }
    try (ApiClient pod = ApiClient.of(oldPod)) {
      assertThatThrownBy(() -> pod.get(ROOT_CA)).hasMessageContaining("unknown authority");
    }
    assertNoClientFailed();
  }

  @Test
  void oneNodeThatWasStartedAlone() throws Exception {
    commandLines.put(
        "a", List.of("dev", "--store=h2", "--data-dir=a", "--secure-port=" + ReservedPorts.next()));
    restart("a");
    createAccounts();
    ServingIdentity oldAdmin = adminCertificate();
    keepWriting(kubeconfig("a"));

    assertThat(rotate("status")).contains("no rotation is in progress");
    rotate("start");
    rotate("cancel");
    awaitPublished();
    assertThat(CaHash.ofAll(file("a", "ca.crt"))).hasSize(1);
    rotate("start");
    rotate("switch");
    assertThat(status("a", oldAdmin)).isEqualTo(200);
    Polling.eventually(() -> run("certs", "rotate", "finish", "--unused-for=8s").status() == 0);

    awaitPublished();
    assertThat(status("a", oldAdmin)).isEqualTo(401);
    assertNoClientFailed();
  }

  private void startNode(String name, List<String> flags) throws Exception {
    List<String> words = new ArrayList<>(List.of("server", "--name", name, "--data-dir", name));
    words.add("--secure-port=" + ReservedPorts.next());
    words.add("--peer-port=" + ReservedPorts.next());
    words.addAll(flags);
    commandLines.put(name, words);
    restart(name);
  }

  private void restart(String name) throws Exception {
    String[] words = Objects.requireNonNull(commandLines.get(name)).toArray(String[]::new);
    nodes.put(name, JarProcess.start(JarProcess.java(), folder, ENVIRONMENT, words));
    node(name).readyLine();
  }

  /// The death of a leader would delay writes, whatever the certificates are.
  private void killC() throws Exception {
    try (ApiClient admin = ApiClient.of(kubeconfig("a"))) {
      admin.post("/binnacle/members/a/lead", ObjectValue.empty()).object();
    }
    node("c").close();
  }

  private JarProcess node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  private List<String> joinFlags() throws Exception {
    String[] token = output("member", "token").strip().split(" ", -1);
    return List.of("--join", node("a").address(), "--token", token[0], "--ca-hash", token[1]);
  }

  private ProcessResult run(String... words) throws Exception {
    return JarProcess.run(folder, Map.of("BINNACLE_DATA_DIR", "a"), words);
  }

  private String output(String... words) throws Exception {
    ProcessResult ended = run(words);
    assertThat(ended.status()).as(ended.err()).isZero();
    return ended.out();
  }

  private String rotate(String phase) throws Exception {
    return output("certs", "rotate", phase);
  }

  private String failure(String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of("certs", "rotate"));
    all.addAll(List.of(words));
    ProcessResult ended = run(all.toArray(String[]::new));
    assertThat(ended.status()).as(ended.out()).isOne();
    return ended.errorLine();
  }

  private Path kubeconfig(String node) {
    return folder.resolve(node).resolve("admin.kubeconfig");
  }

  private String file(String node, String name) throws IOException {
    return Files.readString(folder.resolve(node).resolve("pki").resolve(name));
  }

  private ApiResponse get(String node, String path) throws Exception {
    try (ApiClient admin = ApiClient.of(kubeconfig(node))) {
      return admin.get(path);
    }
  }

  private String text(String path, String... field) throws Exception {
    ApiResponse response = get("a", path);
    return response.succeeded() ? response.object().text(field).orElse("") : "";
  }

  private void send(String method, String path, String yaml) throws Exception {
    try (ApiClient admin = ApiClient.of(kubeconfig("a"))) {
      admin.send(method, path, "application/yaml", yaml).object();
    }
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }

  private void createAccounts() throws Exception {
    send("POST", DEFAULT + "serviceaccounts", "metadata: {name: pod}");
    send(
        "POST",
        DEFAULT + "secrets",
        """
        metadata: {name: pod, annotations: {kubernetes.io/service-account.name: pod}}
        type: kubernetes.io/service-account-token
        """);
    send(
        "POST",
        "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings",
        """
        metadata: {name: writers}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
        subjects: [{kind: ServiceAccount, name: pod}, {kind: User, name: ann}]
        """);
    awaitPublished();
  }

  private Path createKubeconfig(String file) throws Exception {
    output("kubeconfig", "create", "--user=ann", "--output=" + file);
    return folder.resolve(file);
  }

  /// Returns a kubeconfig with what a pod reads at its start.
  private Path startPod(String file) throws Exception {
    return Files.writeString(
        folder.resolve(file),
        """
        clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: "%s"}}]
        users: [{name: u, user: {token: "%s"}}]
        contexts: [{name: x, context: {cluster: c, user: u}}]
        current-context: x
        """
            .formatted(
                node("b").address(),
                encode(text(ROOT_CA, "data", "ca.crt")),
                decode(text(TOKEN_SECRET, "data", "token"))));
  }

  private ContinuousClient keepWriting(Path kubeconfig) {
    clients.add(new ContinuousClient(kubeconfig));
    return clients.getLast();
  }

  /// Waits until the objects from which others learn the authorities have those of `ca.crt`.
  private void awaitPublished() throws Exception {
    String authorities = file("a", "ca.crt");
    Polling.eventually(
        Duration.ofSeconds(30),
        () ->
            text(ROOT_CA, "data", "ca.crt").equals(authorities)
                && decode(text(TOKEN_SECRET, "data", "ca.crt")).equals(authorities));
    assertThat(CaHash.ofAll(text(AUTHENTICATION, "data", "client-ca-file")))
        .containsExactlyInAnyOrderElementsOf(CaHash.ofAll(authorities));
  }

  private void assertRequestsAreSignedByTheFirstAuthority() throws Exception {
    String request =
        """
        metadata: {name: bob}
        spec:
          request: %s
          signerName: kubernetes.io/kube-apiserver-client
          usages: [client auth]
        status: {conditions: [{type: Approved, status: "True"}]}
        """
            .formatted(encode(REQUEST_OF_BOB));
    send("POST", REQUESTS, request);
    send("PUT", REQUESTS + "/bob/approval", request);
    Polling.eventually(() -> !text(REQUESTS + "/bob", "status", "certificate").isEmpty());
    Path signed = folder.resolve("bob.crt");
    Files.writeString(signed, decode(text(REQUESTS + "/bob", "status", "certificate")));
    assertThat(PemFile.read(signed).certificates().getFirst().getIssuerX500Principal().getName())
        .startsWith("CN=binnacle-ca-");
  }

  private ServingIdentity adminCertificate() throws Exception {
    Path pki = folder.resolve("a/pki");
    return ServingIdentity.read(pki.resolve("admin.crt"), pki.resolve("admin.key"));
  }

  /// Returns the status with which a node answers a client certificate.
  private int status(String node, ServingIdentity client) throws Exception {
    byte[] ca = Files.readAllBytes(folder.resolve("a/pki/ca.crt"));
    SSLContext tls = TestHttp.tls(ca, new InsistentKeyManager(client));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node(node).address() + ROOT_CA)).build();
    try (HttpClient http = TestHttp.client(tls)) {
      return http.send(request, BodyHandlers.discarding()).statusCode();
    }
  }

  private void assertNoClientFailed() {
    for (ContinuousClient client : clients) {
      client.close();
      assertThat(client.failures()).isEmpty();
      assertThat(client.writes()).isPositive();
    }
    System.out.println(
        "writes without a failure: " + clients.stream().map(ContinuousClient::writes).toList());
  }
}
