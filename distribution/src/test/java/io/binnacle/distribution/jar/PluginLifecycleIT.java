package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.distribution.jar.ListedCluster.Server;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A product with a CRD, a rule, a controller and an API: installed, upgraded, downgraded and
/// removed.
@Tag(Tier.FULL)
class PluginLifecycleIT {
  private static final String TEAMS = "/apis/example.com/v1/teams";
  private static final String CRD =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/teams.example.com";
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String RECORD =
      "/api/v1/namespaces/kube-system/configmaps/binnacle-plugin-teams";
  private static final Duration WITHIN = Duration.ofMinutes(2);

  @TempDir private Path folder;

  /// @param field a field of the CRD, and a part of a ConfigMap's name, that only this build has
  private void install(String version, String field) throws IOException {
    installManifests(version, resource("manifests.yaml").replace("FIELD", field));
  }

  private void installManifests(String version, String manifests) throws IOException {
    new SourcePlugin(
            "teams",
            version,
            "2.0",
            "teams.Teams",
            resource("Teams.java.txt"),
            Map.of("teams/manifests.yaml", manifests))
        .write(folder.resolve("plugins/teams.jar"), folder);
  }

  private static String resource(String name) {
    return JarResource.text(PluginLifecycleIT.class, "teams/" + name);
  }

  private static String team(String apiVersion, String name, String spec) {
    return "{\"apiVersion\":\"example.com/%s\",\"kind\":\"Team\",\"metadata\":{\"name\":\"%s\"},\"spec\":{%s}}"
        .formatted(apiVersion, name, spec);
  }

  private JarProcess start(String... more) throws Exception {
    return JarProcess.ready(
        folder,
        Stream.concat(
                Stream.of("--store=h2", "--plugins-dir=plugins", "--controllers=teams"),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private static void restart(ListedCluster cluster, Server server) throws Exception {
    server.process().stop();
    cluster.awaitReady();
  }

  private static void lead(Server server) throws Exception {
    eventually(WITHIN, () -> server.run("member", "move-leader", server.name).contains(" is "));
    eventually(
        WITHIN, () -> server.get("/metrics").text().contains("binnacle_controllers_teams_count"));
  }

  @Test
  void threeServersUpgradeTogetherAndNeverDowngradeUnasked() throws Exception {
    install("1.9", "owner");
    try (ListedCluster cluster =
        new ListedCluster(folder, "--plugins-dir=plugins", "--controllers=teams")) {
      cluster.awaitReady();
      Server a = cluster.servers().get(0);
      Server b = cluster.servers().get(1);
      Server c = cluster.servers().get(2);
      eventually(WITHIN, () -> a.get(TEAMS).succeeded());

      install("1.10", "color");
      restart(cluster, a);
      lead(a);
      restart(cluster, b);
      assertThat(b.log()).contains("not all servers have the same jar of version 1.10 yet: c");
      assertThat(a.get(CRD).text()).contains("owner").doesNotContain("color");

      restart(cluster, c);
      eventually(WITHIN, () -> a.get(CONFIG_MAPS + "/teams-owner").status() == 404);
      ObjectValue red =
          JsonReader.readStored(
              team("v1", "red", "\"color\":\"red\"").getBytes(StandardCharsets.UTF_8));
      assertThat(c.post(TEAMS, red).status()).isEqualTo(201);

      install("1.9", "owner");
      restart(cluster, b);
      lead(b);
      eventually(
          WITHIN, () -> !a.get("/metrics").text().contains("binnacle_controllers_teams_count"));
      assertThat(b.get(TEAMS + "/red").object().text("spec", "color")).contains("red");
      assertThat(b.run("doctor"))
          .contains("the cluster has those of version 1.10", "plugins reinstall teams");

      assertThat(a.run("plugins", "uninstall", "teams", "--dry-run"))
          .contains(
              "teams.example.com, with its custom resources (1)",
              "serviceaccounts/teams in kube-system")
          .containsSubsequence("Kept, because", "namespaces/default");
      eventually(WITHIN, () -> a.get(TEAMS + "/red").text().contains("example.com/team"));
      assertThat(a.run("plugins", "uninstall", "teams", "--yes")).contains("uninstalled teams");
      assertThat(b.log()).contains("journal: finalized red");
      restart(cluster, c);
      for (String gone :
          List.of(
              CRD,
              CONFIG_MAPS + "/teams-color",
              "/apis/rbac.authorization.k8s.io/v1/clusterroles/teams")) {
        assertThat(c.get(gone).status()).as(gone).isEqualTo(404);
      }
    }
  }

  @Test
  void aDowngradeNeedsACommandAndAnUninstalledPluginCanReturn() throws Exception {
    install("2", "color");
    start().close();
    install("1", "owner");
    try (JarProcess server = start();
        AdminClient admin = server.admin()) {
      assertThat(admin.get(CRD).body()).contains("color");
      assertThat(command("plugins", "reinstall", "teams").errorLine()).contains("--yes");
      assertThat(command("plugins", "reinstall", "teams", "--yes").out())
          .contains("the objects of version 1");
      assertThat(admin.get(CRD).body()).contains("owner").doesNotContain("color");

      // Without the label, an object is the user's.
      admin.send(
          "PATCH",
          CONFIG_MAPS + "/teams-owner",
          "application/merge-patch+json",
          "{\"metadata\":{\"labels\":null}}");
      assertThat(command("plugins", "uninstall", "teams", "--yes").status()).isZero();
      assertThat(admin.get(CONFIG_MAPS + "/teams-owner").statusCode()).isEqualTo(200);
      assertThat(server.stop()).isZero();
    }
    try (JarProcess server = JarProcess.ready(folder, "--store=h2");
        AdminClient admin = server.admin()) {
      assertThat(admin.get(RECORD).statusCode()).isEqualTo(404);
    }
    try (JarProcess server = start();
        AdminClient admin = server.admin()) {
      assertThat(admin.get(TEAMS).statusCode()).isEqualTo(200);
      assertThat(server.complaints())
          .contains("configmaps/teams-owner in default exists, and does not belong to the plugin");
    }
  }

  private ProcessResult command(String... words) throws Exception {
    return JarProcess.run(
        folder,
        Stream.concat(Stream.of(words), Stream.of("--data-dir=data")).toArray(String[]::new));
  }

  @Test
  void theExtensionsShareOneConfigurationAndActWithTheRightPermissions() throws Exception {
    install("1", "owner");
    Files.writeString(folder.resolve("binnacle.yaml"), "plugins: {teams: {max-pods: 3}}");
    Files.writeString(folder.resolve("tokens.csv"), "anns-token,ann,1\n");
    assertThat(
            JarProcess.run(folder, "plugins", "describe", "teams", "--plugins-dir=plugins").out())
        .containsPattern("plugins.teams.max-pods +integer +10")
        .contains("ClusterRole \"teams\"");

    try (JarProcess server = start("--config=binnacle.yaml", "--token-auth-file=tokens.csv");
        AdminClient admin = server.admin();
        AdminClient ann = AdminClient.withToken(server.kubeconfig(), "anns-token")) {
      String alpha = TEAMS.replace("/v1/", "/v1alpha1/");
      assertThat(admin.post(alpha, team("v1alpha1", "big", "\"pods\":4")).body())
          .contains("the limit is 3");
      assertThat(admin.post(alpha, team("v1alpha1", "red", "")).body())
          .contains("\"apiVersion\":\"example.com/v1alpha1\"", "\"seen\":\"example.com/v1\"");
      eventually(() -> server.complaints().contains("journal: secrets is forbidden"));
      eventually(() -> server.complaints().contains("cannot write an Event"));

      admin.post(CONFIG_MAPS, "{\"metadata\":{\"name\":\"red\"}}");
      grant(admin, "example.com", "teams/reset", "create");
      assertThat(reset(ann, "").body()).contains("cannot get resource");
      grant(admin, "", "configmaps", "get");
      assertThat(reset(ann, "?dryRun=All").body()).contains("cannot delete resource");
      grant(admin, "", "configmaps", "delete");
      assertThat(reset(ann, "?dryRun=All").statusCode()).isEqualTo(201);
      assertThat(admin.get(CONFIG_MAPS + "/red").statusCode()).isEqualTo(200);
      assertThat(reset(ann, "").statusCode()).isEqualTo(201);
      assertThat(admin.get(CONFIG_MAPS + "/red").statusCode()).isEqualTo(404);

      assertThat(server.stop()).isZero();
      assertThat(server.complaints())
          .containsOnlyOnce("journal: started with 3")
          .containsOnlyOnce("journal: closed");
    }
  }

  private static HttpResponse<String> reset(AdminClient user, String query) throws Exception {
    return user.post(
        TEAMS + "/red/reset" + query, "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Reset\"}");
  }

  private static void grant(AdminClient admin, String group, String resource, String verb)
      throws Exception {
    String rbac = "/apis/rbac.authorization.k8s.io/v1/";
    admin.post(
        rbac + "clusterroles",
        """
        {"metadata":{"name":"%s"},"rules":[{"apiGroups":["%s"],"resources":["%s"],"verbs":["%1$s"]}]}"""
            .formatted(verb, group, resource));
    admin.post(
        rbac + "clusterrolebindings",
        """
        {"metadata":{"name":"%s"},"roleRef":{"kind":"ClusterRole","name":"%1$s"},"subjects":[{"kind":"User","name":"ann"}]}"""
            .formatted(verb));
  }

  @Test
  void mistakesPreventStartup() throws Exception {
    installManifests("1", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndate: {}\n");
    assertThat(failedStart("")).contains("manifests.yaml:4", "date");
    assertThat(failedStart("plugins: {team: {}}"))
        .contains("plugins.team", "did you mean \"teams\"");
    assertThat(failedStart("admission: {teams: {max-pods: 1}}"))
        .contains("move its keys to the section plugins.teams");
  }

  private String failedStart(String configuration) throws Exception {
    Files.writeString(folder.resolve("binnacle.yaml"), "plugins-dir: plugins\n" + configuration);
    ProcessResult result =
        JarProcess.run(folder, "--ephemeral", "--secure-port=0", "--config=binnacle.yaml");
    assertThat(result.status()).isEqualTo(2);
    return result.err();
  }
}
