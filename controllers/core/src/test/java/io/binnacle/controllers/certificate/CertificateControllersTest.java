package io.binnacle.controllers.certificate;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllers.certificate.crypto.TestRequest;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.meta.v1.Condition;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateControllersTest {
  private static final String CLIENT = "kubernetes.io/kube-apiserver-client";

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    Instant end = Instant.now().plus(Duration.ofDays(100));
    TestRequest.writeAuthority(file("ca.crt"), file("ca.key"), "EC", end);
    TestRequest.writeAuthority(file("serving.crt"), file("serving.key"), "RSA", end);
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "certificatesigningrequest-approving-controller",
                ObjectValue.empty(),
                "kubelet-serving-approver-controller",
                ObjectValue.empty(),
                "certificatesigningrequest-cleaner-controller",
                ObjectValue.empty(),
                "certificatesigningrequest-signing-controller",
                ObjectValue.builder()
                    .put("cluster-signing-cert-file", file("ca.crt").toString())
                    .put("cluster-signing-key-file", file("ca.key").toString())
                    .put(
                        "cluster-signing-kubelet-serving-cert-file", file("serving.crt").toString())
                    .put("cluster-signing-kubelet-serving-key-file", file("serving.key").toString())
                    .build()));
  }

  private static Path file(String name) {
    return directory.resolve(name);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void create(String name, String signer, byte[] request, String usages) {
    cluster.create(
        CertificateSigningRequest.TYPE.resource(),
        """
            metadata: {name: %s}
            spec: {signerName: %s, request: %s, usages: [%s], expirationSeconds: 3600}
            """
            .formatted(name, signer, Base64.getEncoder().encodeToString(request), usages));
  }

  private static ObjectValue get(String name) {
    return cluster.get(CertificateSigningRequest.TYPE.resource(), name);
  }

  private static void approve(String name) {
    TestCluster.call(
        () ->
            cluster
                .client()
                .update(
                    CertificateSigningRequest.TYPE.resource(),
                    "approval",
                    Csrs.withCondition(
                            CertificateSigningRequest.of(get(name)), "Approved", "Test", "")
                        .json()));
  }

  private static X509Certificate certificateOf(String name) throws Exception {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(
                new ByteArrayInputStream(
                    Base64.getDecoder()
                        .decode(get(name).text("status", "certificate").orElseThrow())));
  }

  @Test
  void approvedRequestsAreSigned() throws Exception {
    byte[] request = TestRequest.of("O=developers,CN=jane", List.of());
    create("jane", CLIENT, request, "client auth");
    cluster.remains(
        "it waits for an approval",
        () -> !Csrs.isSigned(CertificateSigningRequest.of(get("jane"))));
    approve("jane");
    eventually("it is signed", () -> Csrs.isSigned(CertificateSigningRequest.of(get("jane"))));
    X509Certificate certificate = certificateOf("jane");
    assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=jane,O=developers");
    assertThat(certificate.getIssuerX500Principal().getName()).isEqualTo("CN=authority");
    assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
    assertThat(certificate.getBasicConstraints()).as("it is no authority").isEqualTo(-1);
    assertThat(
            Duration.between(
                certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant()))
        .isEqualTo(Duration.ofMinutes(65));
  }

  /// Bouncy Castle finds the first block of each text; Go, and so `kubectl describe`, the second.
  @ParameterizedTest
  @CsvSource({"0, 'note\r', NEW CERTIFICATE REQUEST", "1, '\r', CERTIFICATE REQUEST"})
  void theSignerSignsWhatTheApproverSees(int number, String prefix, String type) throws Exception {
    String hidden = text(TestRequest.of("O=hidden,CN=jane", List.of()));
    String shown = text(TestRequest.of("O=interns,CN=jane", List.of()));
    String both = prefix + hidden.replace("CERTIFICATE REQUEST", type) + shown;
    String name = "two-blocks-" + number;
    create(name, CLIENT, both.getBytes(StandardCharsets.US_ASCII), "client auth");

    approve(name);

    eventually("it is signed", () -> Csrs.isSigned(CertificateSigningRequest.of(get(name))));
    assertThat(certificateOf(name).getSubjectX500Principal().getName())
        .isEqualTo("CN=jane,O=interns");
  }

  private static String text(byte[] pem) {
    return new String(pem, StandardCharsets.US_ASCII);
  }

  @Test
  void servingCertificatesUseTheirOwnCa() throws Exception {
    byte[] request =
        TestRequest.of(
            "O=system:nodes,CN=system:node:one", List.of("DNS=one.example.com", "IP=10.0.0.1"));
    create("serving", "kubernetes.io/kubelet-serving", request, "digital signature, server auth");
    approve("serving");
    eventually("it is signed", () -> Csrs.isSigned(CertificateSigningRequest.of(get("serving"))));
    assertThat(certificateOf("serving").getSigAlgName()).isEqualTo("SHA256withRSA");
    assertThat(certificateOf("serving").getSubjectAlternativeNames())
        .containsExactlyInAnyOrder(List.of(2, "one.example.com"), List.of(7, "10.0.0.1"));
  }

  @Test
  void requestsAgainstTheRulesFail() throws Exception {
    create("server", CLIENT, TestRequest.of("CN=web", List.of()), "server auth");
    approve("server");
    eventually("it has failed", () -> Conditions.isTrue(AnyObject.of(get("server")), "Failed"));
    ObjectValue condition =
        Conditions.find(AnyObject.of(get("server")), "Failed").orElseThrow().json();
    assertThat(condition.text("reason")).contains("SignerValidationFailure");
    assertThat(condition.text("message"))
        .contains("invalid usage for client certificate: server auth");
    assertThat(condition.text("lastUpdateTime")).isPresent();
  }

  @Test
  void ignoresRequestsForOtherSigners() throws Exception {
    create("own", "example.com/own", TestRequest.of("CN=web", List.of()), "server auth");
    approve("own");
    cluster.remains(
        "it is left alone", () -> !Csrs.isSigned(CertificateSigningRequest.of(get("own"))));
  }

  @Test
  void kubeletsGetClientCertificatesWithoutAnAdministrator() throws Exception {
    byte[] request = TestRequest.of("O=system:nodes,CN=system:node:one", List.of());
    create(
        "kubelet",
        "kubernetes.io/kube-apiserver-client-kubelet",
        request,
        "digital signature, client auth");
    eventually("it is signed", () -> Csrs.isSigned(CertificateSigningRequest.of(get("kubelet"))));
    assertThat(Conditions.find(AnyObject.of(get("kubelet")), "Approved").map(Condition::message))
        .isEqualTo(
            Optional.of("Auto approving kubelet client certificate after SubjectAccessReview."));
  }

  @Test
  void kubeletsGetServingCertificatesOnceTheirNodeHasTheAddresses() throws Exception {
    cluster.create(Node.TYPE.resource(), "metadata: {name: worker}");
    cluster.create(Node.TYPE.resource(), "metadata: {name: other}");
    createAsNode("worker", "own-address", "IP=10.0.0.7");
    createAsNode("worker", "service-address", "IP=10.96.0.1");
    createAsNode("worker", "other-node", "DNS=other");
    assertThat(Csrs.isSigned(CertificateSigningRequest.of(get("own-address")))).isFalse();

    cluster.patch(
        Node.TYPE.resource(),
        "worker",
        "status",
        """
            status:
              addresses:
              - {type: InternalIP, address: 10.0.0.7}
              - {type: ExternalIP, address: 10.96.0.1}
              - {type: Hostname, address: other}
            """);

    eventually(
        "it is signed", () -> Csrs.isSigned(CertificateSigningRequest.of(get("own-address"))));
    assertThat(get("service-address").items("status", "conditions")).isEmpty();
    assertThat(get("other-node").items("status", "conditions")).isEmpty();
    eventually(
        "an Event has the reason",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .anyMatch(event -> event.text("message").orElse("").contains("Service range")));
  }

  @Test
  void kubeletsGetNoCertificateForTheNameOfAServerThatIsDown() throws Exception {
    var addresses = new ObjectKey("kube-system", "binnacle-server-addresses");
    var configMaps = GroupVersionResource.core("configmaps");
    var entry = Patch.merge(TestCluster.parse("data: {down: \"10.0.0.2\\nb.example.com\"}"));
    ObjectValue published =
        TestCluster.call(() -> cluster.client().patch(configMaps, addresses, "", entry));
    assertThat(published.object("data").orElseThrow().names()).as("with this server").hasSize(2);
    cluster.create(
        Node.TYPE.resource(),
        """
            metadata: {name: impostor}
            status:
              addresses:
              - {type: InternalIP, address: 10.0.0.8}
              - {type: InternalIP, address: 10.0.0.2}
              - {type: InternalDNS, address: b.example.com}
            """);

    createAsNode("impostor", "server-ip", "IP=10.0.0.2");
    createAsNode("impostor", "server-name", "DNS=b.example.com");
    createAsNode("impostor", "node-ip", "IP=10.0.0.8");

    eventually("it is signed", () -> Csrs.isSigned(CertificateSigningRequest.of(get("node-ip"))));
    assertThat(get("server-ip").items("status", "conditions")).isEmpty();
    assertThat(cluster.list(GroupVersionResource.core("events")))
        .anyMatch(
            event ->
                event
                    .text("message")
                    .orElse("")
                    .contains("\"10.0.0.2\" is an address of the API server"));
    assertThat(get("server-name").items("status", "conditions")).isEmpty();
  }

  private static void report(String node, String type, String address) {
    cluster.patch(
        Node.TYPE.resource(),
        node,
        "status",
        "status: {addresses: [{type: %s, address: %s}]}".formatted(type, address));
  }

  private static boolean isSigned(String name) {
    return Csrs.isSigned(CertificateSigningRequest.of(get(name)));
  }

  private static Optional<ObjectValue> findInKubeSystem(String configMap) {
    return TestCluster.call(
        () ->
            cluster
                .client()
                .fetch(ConfigMap.TYPE.resource(), new ObjectKey("kube-system", configMap), ""));
  }

  /// The name and the key of the ConfigMap are in the stores of users, so they must never change.
  @Test
  void aNodeKeepsTheHostsOfItsFirstCertificateUntilAnAdministratorChangesThem() throws Exception {
    cluster.create(Node.TYPE.resource(), "metadata: {name: moving}");
    report("moving", "InternalIP", "10.1.0.1");
    createAsNode("moving", "first", "IP=10.1.0.1");
    assertThat(isSigned("first")).isTrue();
    assertThat(findInKubeSystem("serving-hosts.moving").orElseThrow().text("data", "hosts"))
        .contains("10.1.0.1");

    report("moving", "InternalIP", "10.1.0.2");
    createAsNode("moving", "moved", "IP=10.1.0.2");
    cluster.create(Node.TYPE.resource(), "metadata: {name: successor}");
    report("successor", "InternalIP", "10.1.0.1");
    createAsNode("successor", "taken", "IP=10.1.0.1");
    assertThat(isSigned("moved")).isFalse();
    assertThat(isSigned("taken")).isFalse();

    var pin = new ObjectKey("kube-system", "serving-hosts.moving");
    var edit = Patch.merge(TestCluster.parse("data: {hosts: '10.1.0.1, 10.1.0.2'}"));
    cluster.client().patch(ConfigMap.TYPE.resource(), pin, "", edit);
    assertThat(isSigned("moved")).isTrue();
  }

  @Test
  void aQualifiedNodeNameIsNotApprovedByDefault() throws Exception {
    cluster.create(Node.TYPE.resource(), "metadata: {name: vault.example.com}");
    report("vault.example.com", "Hostname", "vault.example.com");

    createAsNode("vault.example.com", "qualified", "DNS=vault.example.com");

    assertThat(isSigned("qualified")).isFalse();
  }

  @Test
  void aPinGrowsOnlyUntilShortlyAfterTheCloudHasInitializedTheNode() throws Exception {
    cluster.create(
        Node.TYPE.resource(),
        """
            metadata: {name: booting}
            spec: {taints: [{key: node.cloudprovider.kubernetes.io/uninitialized, effect: NoSchedule}]}
            """);
    report("booting", "Hostname", "booting");

    createAsNode("booting", "early", "DNS=booting");

    assertThat(isSigned("early")).isTrue();
    assertThat(pinOfBooting("hosts")).contains("booting");

    cluster.writeAs("cloud", "PATCH", "/api/v1/nodes/booting", "spec: {taints: null}");
    report("booting", "InternalIP", "10.0.7.1");
    createAsNode("booting", "initialized", "IP=10.0.7.1");

    assertThat(isSigned("initialized")).isTrue();
    assertThat(pinOfBooting("hosts")).contains("booting,10.0.7.1");
    assertThat(pinOfBooting("open-until").map(Instant::parse)).isPresent();

    cluster.writeAs(
        "test",
        "PATCH",
        "/api/v1/namespaces/kube-system/configmaps/serving-hosts.booting",
        "data: {open-until: '2000-01-01T00:00:00Z'}");
    report("booting", "InternalIP", "10.0.7.2");
    createAsNode("booting", "late", "IP=10.0.7.2");

    assertThat(isSigned("late")).isFalse();
  }

  private static Optional<String> pinOfBooting(String key) throws Exception {
    return findInKubeSystem("serving-hosts.booting").flatMap(pin -> pin.text("data", key));
  }

  @Test
  void theMarkerOfAnEarlierReleasePinsItsNodesOnce() throws Exception {
    cluster.create(Node.TYPE.resource(), "metadata: {name: old.example.com}");
    report("old.example.com", "Hostname", "old.example.com");

    cluster.create(
        ConfigMap.TYPE.resource(),
        "metadata: {name: binnacle-serving-allow-list, namespace: kube-system}");

    assertThat(findInKubeSystem("binnacle-serving-allow-list")).isEmpty();
    createAsNode("old.example.com", "renewal", "DNS=old.example.com");
    assertThat(isSigned("renewal")).isTrue();
  }

  private static void createAsNode(String node, String name, String alternativeName)
      throws Exception {
    String user = "system:node:" + node;
    byte[] request = TestRequest.of("O=system:nodes,CN=" + user, List.of(alternativeName));

    // The cluster has no Node authorizer, so the second group permits the request.
    Headers headers =
        new Headers(
            Map.of(
                "content-type", List.of("application/json"),
                "impersonate-user", List.of(user),
                "impersonate-group", List.of("system:nodes", "system:masters")));
    LoopbackClient worker =
        new LoopbackClient(cluster.client(), raw -> cluster.handle(raw.withHeaders(headers)));
    worker.create(
        CertificateSigningRequest.TYPE.resource(),
        "",
        TestCluster.parse(
            """
                metadata: {name: %s}
                spec:
                  signerName: kubernetes.io/kubelet-serving
                  request: %s
                  usages: [digital signature, server auth]
                """
                .formatted(name, Base64.getEncoder().encodeToString(request))));
  }

  @Test
  void oldRequestsAreDeleted() throws Exception {
    create("old", "example.com/own", TestRequest.of("CN=web", List.of()), "server auth");
    ObjectValue denied =
        Csrs.withCondition(CertificateSigningRequest.of(get("old")), "Denied", "Test", "").json();
    ObjectValue old =
        denied.with(
            "status",
            TestCluster.parse(
                """
                conditions:
                - type: Denied
                  status: "True"
                  lastUpdateTime: "2020-01-01T00:00:00Z"
                  lastTransitionTime: "2020-01-01T00:00:00Z"
                """));
    TestCluster.call(
        () -> cluster.client().update(CertificateSigningRequest.TYPE.resource(), "approval", old));
    eventually(
        "it is deleted",
        () -> cluster.find(CertificateSigningRequest.TYPE.resource(), "old").isEmpty());
  }
}
