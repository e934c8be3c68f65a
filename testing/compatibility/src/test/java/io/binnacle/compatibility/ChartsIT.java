package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Helm installs the charts of well-known applications on hollow nodes, as
/// `docs/guides/hollow-nodes.md` tells. `-Donly` is a pattern for the names in `applications.yaml`.
@Tag(Tier.LONG)
@Tag(Suite.CHARTS)
class ChartsIT {
  private static final String WAIT = "--timeout=3m";

  @TempDir private Path folder;
  private IsolatedServer server;

  @BeforeEach
  void start() throws Exception {
    // Several charts mount Secrets that only a running hook or operator would create.
    Files.writeString(
        folder.resolve("binnacle.yaml"),
        "controllers: {hollow-nodes: {require-references: false, run-commands: false}}");
    server = IsolatedServer.start(folder, "--nodes", "3", "--config", "binnacle.yaml");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  static Stream<Application> chosenApplications() throws Exception {
    return applications().filter(application -> TestRun.current().includes(application.name()));
  }

  private static Stream<Application> applications() throws Exception {
    return Application.all(KubectlTest.resource("applications.yaml")).stream();
  }

  private static Application application(String name) throws Exception {
    return applications().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("chosenApplications")
  void anApplicationIsInstalledUpgradedAndUninstalled(Application application) throws Exception {
    helm("install", application, "--create-namespace");
    List<Object> installed = awaitReadyPods();
    server.await("endpoints of all Services", this::allServicesHaveEndpoints);

    helm("upgrade", application, "--set", application.upgrade());
    assertThat(awaitReadyPods()).as("the pods after the upgrade").isNotEqualTo(installed);

    String name = application.name();
    server.ok(GoProgram.HELM, "", "uninstall", name, "--namespace", name, "--wait", WAIT);
    server.await("the end of all pods", () -> runningPods().isEmpty());
    kubectl("delete", "namespace", name, WAIT);
    assertThat(server.log()).doesNotContain(" ERROR ", "cannot reconcile");
  }

  /// @param command what kubectl cannot do while the chart has the webhook
  /// @param value of the chart, which leaves the webhook out
  record Webhook(String application, String name, String command, String value) {}

  static List<Webhook> webhooks() {
    return List.of(
        new Webhook(
            "ingress-nginx",
            "validate.nginx.ingress.kubernetes.io",
            "create ingress web --rule=example.com/=web:80",
            "controller.admissionWebhooks.enabled=false"),
        new Webhook(
            "gatekeeper",
            "check-ignore-label.gatekeeper.sh",
            "create namespace web",
            "disableValidatingWebhook=true"));
  }

  @ParameterizedTest
  @MethodSource("webhooks")
  void theWebhookOfAChartRejectsObjectsUntilAValueDisablesIt(Webhook webhook) throws Exception {
    Application application = application(webhook.application());
    String[] command = webhook.command().split(" ", -1);
    helm("install", application, "--create-namespace");
    assertThat(refusalOf(command)).contains("failed calling webhook \"" + webhook.name() + "\"");

    helm("upgrade", application, "--set", webhook.value());
    kubectl(command);
  }

  @Test
  void theWebhooksOfAChartRejectWorkloadsUntilTheyAreDeleted() throws Exception {
    String[] createDeployment = {"create", "deployment", "web", "--image=nginx"};
    helm("install", application("kueue"), "--create-namespace");
    assertThat(refusalOf(createDeployment))
        .contains("failed calling webhook \"mdeployment.kb.io\"");

    kubectl(
        "delete",
        "mutatingwebhookconfigurations,validatingwebhookconfigurations",
        "--selector=app.kubernetes.io/instance=kueue");
    kubectl(createDeployment);
    kubectl("rollout", "status", "deployment/web", WAIT);
  }

  @Test
  void theApiServiceOfAChartKeepsNamespacesUntilAValueDisablesIt() throws Exception {
    Application metrics = application("metrics-server");
    helm("install", metrics, "--create-namespace");
    kubectl("create", "namespace", "old");
    kubectl("delete", "namespace", "old", "--wait=false");
    kubectl("wait", "namespace/old", "--for=condition=NamespaceDeletionDiscoveryFailure", WAIT);

    helm("upgrade", metrics, "--set", "apiService.create=false");
    kubectl("wait", "namespace/old", "--for=delete", WAIT);
  }

  /// Waits until all pods that have not ended are ready, and returns their UIDs.
  private List<Object> awaitReadyPods() throws Exception {
    server.await("ready pods", () -> runningPods().stream().allMatch(ChartsIT::isReady));
    List<Object> uids = uids(runningPods());
    assertThat(uids).as("pods").isNotEmpty();
    return uids;
  }

  private List<Map<String, Object>> runningPods() throws Exception {
    return objects("pods", "--field-selector=status.phase!=Succeeded");
  }

  private static boolean isReady(Map<String, Object> pod) {
    return Values.list(Values.at(pod, "status.conditions").orElse(null)).stream()
        .map(Values::map)
        .anyMatch(each -> "Ready".equals(each.get("type")) && "True".equals(each.get("status")));
  }

  private boolean allServicesHaveEndpoints() throws Exception {
    List<Object> owners =
        objects("endpointslices").stream()
            .filter(slice -> !Values.list(slice.get("endpoints")).isEmpty())
            .flatMap(
                slice ->
                    Values.list(Values.at(slice, "metadata.ownerReferences").orElse(null)).stream())
            .map(owner -> Values.at(Values.map(owner), "uid").orElseThrow())
            .toList();
    return owners.containsAll(
        uids(objects("services", "--field-selector=metadata.name!=kubernetes")));
  }

  private static List<Object> uids(List<Map<String, Object>> objects) {
    return objects.stream().map(each -> Values.at(each, "metadata.uid").orElseThrow()).toList();
  }

  private List<Map<String, Object>> objects(String... selection) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("get", "--all-namespaces", "-o", "json"));
    arguments.addAll(List.of(selection));
    Map<String, Object> list = Values.map(Values.load(kubectl(arguments.toArray(String[]::new))));
    return Values.list(list.get("items")).stream().map(Values::map).toList();
  }

  private void helm(String command, Application application, String... more) throws Exception {
    String name = application.name();
    List<String> arguments =
        new ArrayList<>(List.of(command, name, application.chart().path().toString()));
    arguments.addAll(List.of("--namespace", name, "--set", application.values(), "--wait", WAIT));
    arguments.addAll(List.of(more));
    server.ok(GoProgram.HELM, "", arguments.toArray(String[]::new));
  }

  private String kubectl(String... arguments) throws Exception {
    return server.ok(GoProgram.KUBECTL, "", arguments);
  }

  private String refusalOf(String... arguments) throws Exception {
    ProcessResult ended = server.run(GoProgram.KUBECTL, "", arguments);
    assertThat(ended.status()).as(ended.out()).isEqualTo(1);
    return ended.err();
  }
}
