package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.binnacle.compatibility.WebhookServer.Review;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The webhook configurations and admission policies that well-known projects publish. A server of
/// the test's answers in place of the projects' own.
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class PublishedWebhooksIT extends KubectlTest {
  private static final String CERT_MANAGER = "github.com/cert-manager/cert-manager";
  private static final String GATEKEEPER = "github.com/open-policy-agent/gatekeeper/v3";
  private static final String GATEKEEPER_NAMESPACE = "gatekeeper-system";
  private static final String IGNORE = "admission.gatekeeper.sh/ignore";
  private static final String GATEWAY_API = "sigs.k8s.io/gateway-api";
  private static final String SAFE_UPGRADES = "safe-upgrades.gateway.networking.k8s.io";

  private static final Duration IN_FORCE_WITHIN = Duration.ofSeconds(60);
  private static final Gson JSON = new Gson();

  @Test
  void certManagerCompletesAndChecksItsResources() throws Exception {
    String definitions =
        new GoModule(CERT_MANAGER)
            .files(Pattern.compile("deploy/crds/.*_(certificaterequests|issuers)\\.yaml")).stream()
                .map(Path::toString)
                .collect(Collectors.joining(","));
    String chart =
        new HelmChart(CERT_MANAGER, "deploy/charts/cert-manager").rendered(folder, namespace);
    String request =
        """
        apiVersion: cert-manager.io/v1
        kind: CertificateRequest
        metadata: {name: web}
        spec: {request: d2Vi, issuerRef: {name: own}}
        """;
    ProjectWebhooks webhooks =
        new ProjectWebhooks(
            chart, "release-cert-manager-webhook", namespace, this::asCertManager, request);
    try {
      kubectl.ok("apply", "--server-side", "-f", definitions);
      kubectl.ok("wait", "--for=condition=Established", "-f", definitions);
      webhooks.install();
      kubectl.okWith(request, "create", "-f", "-");
      assertThat(kubectl.ok("get", "certificaterequest", "web", "-o=jsonpath={.spec.username}"))
          .isEqualTo(kubectl.ok("auth", "whoami", "-o=jsonpath={.status.userInfo.username}"));
      assertThat(kubectl.failsWith(issuer(namespace), "create", "-f", "-"))
          .contains(
              "admission webhook \"webhook.cert-manager.io\" denied the request: spec.ca:"
                  + " Required");
      kubectl.ok("create", "configmap", "other");
      kubectl.ok("delete", "certificaterequest", "web");
      kubectl.ok("label", "namespace", namespace, "cert-manager.io/disable-validation=true");
      webhooks.awaitUnasked(issuer(namespace));
      kubectl.okWith(issuer(namespace), "create", "-f", "-");

      List<Review> asked = webhooks.asked();
      assertThat(asked)
          .extracting(Review::toString)
          .containsExactly(
              "/mutate CREATE certificaterequests web",
              "/validate CREATE certificaterequests web",
              "/validate CREATE issuers own");
      assertThat(asked.getLast().request())
          .containsEntry("namespace", namespace)
          .containsEntry(
              "kind", Map.of("group", "cert-manager.io", "version", "v1", "kind", "Issuer"));
      assertThat(asked.get(1).text("object.spec.username")).as("changed before").isNotEmpty();
    } finally {
      webhooks.remove();
      kubectl.run("", "delete", "--ignore-not-found", "-f", definitions);
    }
  }

  private Map<String, Object> asCertManager(Review review) {
    if (review.path().equals("/mutate")) {
      return WebhookServer.adding("/spec/username", review.text("userInfo.username"));
    }
    return review.text("kind.kind").equals("Issuer")
        ? WebhookServer.refused("spec.ca: Required")
        : WebhookServer.allowed();
  }

  private static String issuer(String namespace) {
    return """
    apiVersion: cert-manager.io/v1
    kind: Issuer
    metadata: {name: own, namespace: %s}
    spec: {selfSigned: {}}
    """
        .formatted(namespace);
  }

  @Test
  void gatekeeperReviewsEverythingOutsideItsNamespace() throws Exception {
    Path manifests =
        new GoModule(GATEKEEPER).files(Pattern.compile("deploy/gatekeeper\\.yaml")).getFirst();
    String anyNamespace = "{apiVersion: v1, kind: Namespace, metadata: {name: any}}";
    ProjectWebhooks webhooks =
        new ProjectWebhooks(
            Files.readString(manifests),
            "gatekeeper-webhook-service",
            GATEKEEPER_NAMESPACE,
            this::asGatekeeper,
            anyNamespace);
    try {
      kubectl.ok("create", "namespace", GATEKEEPER_NAMESPACE);
      webhooks.install();
      kubectl.ok("create", "deployment", "web", "--image=web");
      assertThat(kubectl.ok("get", "deployment", "web", "-o=jsonpath={.metadata.labels.owner}"))
          .isEqualTo("web");
      kubectl.ok("scale", "deployment", "web", "--replicas=2");
      assertThat(kubectl.fails("create", "configmap", "unlabelled"))
          .contains(
              "admission webhook \"validation.gatekeeper.sh\" denied the request: [owner] no");
      kubectl.ok("create", "configmap", "unlabelled", "--namespace=" + GATEKEEPER_NAMESPACE);
      assertThat(kubectl.fails("label", "namespace", namespace, IGNORE + "=yes"))
          .contains("admission webhook \"check-ignore-label.gatekeeper.sh\" denied the request: ");

      assertThat(webhooks.asked())
          .extracting(Review::toString)
          .containsExactly(
              "/v1/mutate CREATE deployments web",
              "/v1/admit CREATE deployments web",
              "/v1/admit UPDATE deployments/scale web",
              "/v1/mutate CREATE configmaps unlabelled",
              "/v1/admit CREATE configmaps unlabelled",
              "/v1/admitlabel UPDATE namespaces " + namespace);
    } finally {
      webhooks.remove();
      kubectl.run("", "delete", "namespace", GATEKEEPER_NAMESPACE);
    }
  }

  private Map<String, Object> asGatekeeper(Review review) {
    boolean ours = review.text("namespace").equals(namespace);
    return switch (review.path()) {
      case "/v1/mutate" ->
          ours && review.labels().containsKey("app")
              ? WebhookServer.adding("/metadata/labels/owner", "web")
              : WebhookServer.allowed();
      case "/v1/admit" ->
          ours && review.text("name").equals("unlabelled")
              ? WebhookServer.refused("[owner] no label")
              : WebhookServer.allowed();
      default ->
          review.labels().containsKey(IGNORE)
              ? WebhookServer.refused("only exempt namespaces can have the label")
              : WebhookServer.allowed();
    };
  }

  @Test
  void thePolicyOfTheGatewayApiRejectsUnsafeUpgrades() throws Exception {
    GoModule module = new GoModule(GATEWAY_API);
    String file = "gateway\\.networking\\.k8s\\.io_%s\\.yaml";
    String classes = file.formatted("gatewayclasses");
    String standard = only(module, "config/crd/standard/" + classes);
    String experimental = only(module, "config/crd/experimental/" + classes);
    String policy = only(module, "config/crd/standard/" + file.formatted("vap_safeupgrades"));
    try {
      kubectl.ok("apply", "--server-side", "-f", policy);
      kubectl.ok("apply", "--server-side", "-f", standard);
      awaitAtEveryNode(
          () ->
              kubectl
                      .run("", "apply", "--server-side", "--dry-run=server", "-f", experimental)
                      .status()
                  != 0);
      assertThat(kubectl.fails("apply", "--server-side", "-f", experimental))
          .contains(
              "ValidatingAdmissionPolicy '" + SAFE_UPGRADES + "' with binding '" + SAFE_UPGRADES,
              "denied request: Installing experimental CRDs on top of standard channel CRDs is");
      assertThat(
              kubectl.fails(
                  "annotate",
                  "--overwrite",
                  "-f",
                  standard,
                  "gateway.networking.k8s.io/bundle-version=v1.4.1"))
          .contains("denied request: Installing CRDs with version before v1.5.0 is prohibited");
      kubectl.ok("annotate", "-f", standard, "checked=yes");
      kubectl.ok("delete", "-f", standard);
      kubectl.ok("apply", "--server-side", "-f", experimental);
    } finally {
      kubectl.run("", "delete", "--ignore-not-found", "-f", policy + "," + standard);
    }
  }

  private static String only(GoModule module, String path) throws Exception {
    List<Path> files = module.files(Pattern.compile(path));
    assertThat(files).as(path).hasSize(1);
    return files.getFirst().toString();
  }

  /// Something that can be tried again and again.
  @FunctionalInterface
  private interface Attempt {
    boolean succeeds() throws Exception;
  }

  /// Waits until an attempt succeeds at each node, where connections come to one after the other.
  private void awaitAtEveryNode(Attempt attempt) throws Exception {
    long deadline = System.nanoTime() + IN_FORCE_WITHIN.toNanos();
    int succeeded = 0;
    while (succeeded < arrangement.nodes()) {
      assertThat(System.nanoTime() - deadline).as("time left").isNegative();
      succeeded = attempt.succeeds() ? succeeded + 1 : 0;
    }
  }

  /// The webhook configurations of a project, with a server of the test's behind them.
  private final class ProjectWebhooks {
    private final WebhookServer server;
    private final String service;
    private final String serviceNamespace;
    private final String sample;
    private final Set<Object> paths;
    private final String configurations;

    /// @param manifests what the project installs
    /// @param service the Service that the configurations name
    /// @param sample a manifest of which each webhook is asked when it is created
    ProjectWebhooks(
        String manifests,
        String service,
        String serviceNamespace,
        WebhookServer.Answer answer,
        String sample)
        throws Exception {
      this.service = service;
      this.serviceNamespace = serviceNamespace;
      this.sample = sample;
      server = new WebhookServer(folder, service + "." + serviceNamespace + ".svc", answer);
      List<Map<String, Object>> published =
          Values.documents(manifests).stream()
              .filter(object -> String.valueOf(object.get("kind")).endsWith("WebhookConfiguration"))
              .toList();
      List<Map<String, Object>> clients =
          published.stream()
              .flatMap(object -> Values.list(object.get("webhooks")).stream())
              .map(webhook -> Values.map(Values.map(webhook).get("clientConfig")))
              .toList();
      for (Map<String, Object> client : clients) {
        client.put("caBundle", server.caBundle());
        // A Service of the type ExternalName does not lead to another port.
        Values.map(client.get("service")).put("port", server.port());
      }
      paths =
          clients.stream()
              .map(client -> Values.at(client, "service.path").orElseThrow())
              .collect(Collectors.toSet());
      configurations =
          kubectl.file(
              "configurations.json",
              published.stream().map(JSON::toJson).collect(Collectors.joining("\n")));
    }

    /// Waits until the webhooks are asked.
    void install() throws Exception {
      kubectl.ok(
          "create",
          "service",
          "externalname",
          service,
          "--external-name=localhost",
          "--namespace=" + serviceNamespace);
      kubectl.ok("apply", "-f", configurations);
      awaitAtEveryNode(() -> askedAbout(sample).equals(paths));
    }

    /// Waits until the webhooks are no longer asked: other tests use the same server.
    void remove() throws Exception {
      try {
        kubectl.ok("delete", "--ignore-not-found", "-f", configurations);
        awaitUnasked(sample);
      } finally {
        server.close();
      }
    }

    /// The paths of the webhooks that are asked when something would be created.
    private Set<Object> askedAbout(String manifest) throws Exception {
      int before = server.received().size();
      kubectl.anywhere().run(manifest, "create", "--dry-run=server", "-f", "-");
      return server.received().stream()
          .skip(before)
          .filter(Review::dryRun)
          .map(Review::path)
          .collect(Collectors.toSet());
    }

    /// Waits until no webhook is asked when something would be created.
    void awaitUnasked(String manifest) throws Exception {
      awaitAtEveryNode(() -> askedAbout(manifest).isEmpty());
    }

    /// What the webhooks were asked about the test's namespace, without what was only tried.
    List<Review> asked() {
      return server.received().stream()
          .filter(review -> !review.dryRun() && review.text("namespace").equals(namespace))
          .toList();
    }
  }
}
