package io.binnacle.distribution.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plugins that strangers compiled against the SPI of an earlier release: they load, and do what
/// they are there for.
@Tag(Tier.FULL)
class EarlierPluginsTest {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String DIGEST = "@sha256:" + "0f".repeat(32);

  @TempDir Path folder;

  @Test
  void theStoreStoresAndThePoliciesReject() throws Exception {
    Path configuration = folder.resolve("binnacle.yaml");
    Files.writeString(
        configuration,
        """
        plugins-dir: %s
        store: jsonl
        authorization-mode: [read-only-group, RBAC]
        enable-admission-plugins: [required-label, digest-only]
        authorization: {read-only-group: {group: auditors}}
        admission: {required-label: {label: team}}
        """
            .formatted(plugins("4c0e6aa")));
    Path data = folder.resolve("data");
    try (ServerHere server = ServerHere.start(data, "--config", configuration.toString())) {
      ApiClient admin = server.admin();
      assertThat(admin.post(CONFIG_MAPS, object("{'metadata':{'name':'a'}}")).message())
          .contains("403", "the label team is required");
      assertThat(
              admin
                  .post(CONFIG_MAPS, object("{'metadata':{'name':'a','labels':{'team':'x'}}}"))
                  .status())
          .isEqualTo(201);
      assertThat(admin.post(PODS, pod("image")).message()).contains("403", "image");
      ApiResponse pinned = admin.post(PODS, pod("image" + DIGEST));
      assertThat(pinned.object().text("metadata", "labels", "checked")).contains("yes");
      assertThat(
              admin
                  .post(SECRETS, object("{'metadata':{'name':'s','labels':{'team':'x'}}}"))
                  .status())
          .isEqualTo(201);
      assertThat(review(admin, "list").flag("status", "allowed")).isTrue();
      assertThat(review(admin, "create").text("status", "reason"))
          .contains("group auditors may only read");
    }
    try (ServerHere server =
        ServerHere.start(data, "--config", configuration.toString(), "--encrypt-secrets")) {
      assertThat(server.admin().get(CONFIG_MAPS + "/a").status()).isEqualTo(200);
      // Stores of this release have no `purgeHistory`.
      assertThat(ServerHere.run(1, "secrets", "reencrypt", "--data-dir", data.toString()))
          .matches(
              "cluster: .*\\Rre-encrypted: 1 objects\\Rbinnacle: the files of these servers may still have"
                  + " the earlier values: \\S+; .* their store was compacted and defragmented, but"
                  + " does not implement purgeHistory\\R");
      assertThat(server.admin().get(SECRETS + "/s").status()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"9ed88405", "525a9418", "d78fc1f0", "799fc988"})
  void theControllerCopiesWhatThePolicyLabeled(String release) throws Exception {
    Path configuration = folder.resolve("binnacle.yaml");
    Files.writeString(
        configuration,
        """
        plugins-dir: %s
        store: jsonl
        enable-admission-plugins: [required-label]
        admission: {required-label: {label: copy, usual: "true", resources: [configmaps]}}
        enabled-controllers: [configmap-copier]
        """
            .formatted(plugins(release)));
    try (ServerHere server =
        ServerHere.start(folder.resolve("data"), "--config", configuration.toString())) {
      ApiClient admin = server.admin();
      ObjectValue original = object("{'metadata':{'name':'motd'},'data':{'text':'hello'}}");
      assertThat(admin.post(CONFIG_MAPS, original).status()).isEqualTo(201);

      String copy = "/api/v1/namespaces/kube-public/configmaps/motd";
      Polling.eventually(() -> admin.get(copy).status() == 200);
      assertThat(admin.get(copy).object().text("data", "text")).contains("hello");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"525a9418", "d78fc1f0", "799fc988"})
  void theSchedulerPluginKeepsTenantsApart(String release) throws Exception {
    Path scheduler =
        Files.writeString(
            folder.resolve("scheduler.yaml"),
            """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            profiles:
            - plugins: {multiPoint: {enabled: [{name: tenant-isolation}]}}
              pluginConfig: [{name: tenant-isolation, args: {label: team}}]
            """);
    Path configuration =
        Files.writeString(
            folder.resolve("binnacle.yaml"),
            """
            plugins-dir: %s
            nodes: 1
            controllers: {scheduler: {config: %s}}
            """
                .formatted(plugins(release), scheduler));
    try (ServerHere server =
        ServerHere.start(folder.resolve("data"), "--config", configuration.toString())) {
      ApiClient admin = server.admin();
      Polling.eventually(() -> admin.post(PODS, pod("image")).status() == 201);
      Polling.eventually(() -> admin.get(PODS + "/p").object().at("spec", "nodeName").isPresent());

      ObjectValue other =
          pod("image")
              .withAt(Value.of("other"), "metadata", "name")
              .withAt(Value.of("y"), "metadata", "labels", "team");
      assertThat(admin.post(PODS, other).status()).isEqualTo(201);

      Polling.eventually(() -> admin.get(PODS + "/other").text().contains("another tenant"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"525a9418", "d78fc1f0", "799fc988"})
  void thePolicyRejectsChangesThatItsCalendarFreezes(String release) throws Exception {
    HttpServer calendar =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    calendar.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean isFrozen = exchange.getRequestURI().getQuery().contains("namespace=default");
            exchange.sendResponseHeaders(isFrozen ? 423 : 204, -1);
          }
        });
    calendar.start();
    Path configuration =
        Files.writeString(
            folder.resolve("binnacle.yaml"),
            """
            plugins-dir: %s
            enable-admission-plugins: [change-freeze]
            admission:
              change-freeze: {url: "http://127.0.0.1:%d/", timeout: 30s, resources: [secrets]}
            """
                .formatted(plugins(release), calendar.getAddress().getPort()));
    try (ServerHere server =
        ServerHere.start(folder.resolve("data"), "--config", configuration.toString())) {
      ObjectValue secret = object("{'metadata':{'name':'s'}}");
      assertThat(server.admin().post(SECRETS, secret).message())
          .contains("namespace default is frozen");
      assertThat(server.admin().post("/api/v1/namespaces/kube-public/secrets", secret).status())
          .isEqualTo(201);
    } finally {
      calendar.stop(0);
    }
  }

  private static Path plugins(String release) throws Exception {
    return Path.of(EarlierDataTest.resource(release + "/plugins").toURI());
  }

  private static ObjectValue pod(String image) throws Exception {
    return object(
        "{'metadata':{'name':'p','labels':{'team':'x'}},'spec':{'containers':[{'name':'c','image':'"
            + image
            + "'}]}}");
  }

  /// What somebody of the group may do.
  private static ObjectValue review(ApiClient admin, String verb) throws Exception {
    return admin
        .post(
            "/apis/authorization.k8s.io/v1/subjectaccessreviews",
            object(
                "{'spec':{'user':'u','groups':['auditors'],'resourceAttributes':{'resource':'pods',"
                    + "'verb':'"
                    + verb
                    + "'}}}"))
        .object();
  }

  private static ObjectValue object(String json) throws Exception {
    return (ObjectValue) JsonReader.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
