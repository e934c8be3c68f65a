package io.binnacle.server;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.cluster.release.ClusterVersion;
import io.binnacle.cluster.release.PluginBuild;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades and rollbacks on servers that share a store, which begins with 1.36.
@Tag(Tier.FULL)
@Timeout(120)
class VersionChangeTest {
  private static final String PATH = "/binnacle/kubernetes";
  private static final String SETS = "/apis/apps/v1/namespaces/default/statefulsets";
  private static final String RULES = "/apis/resource.k8s.io/v1/devicetaintrules";
  private static final String[] NEW_DEFAULT = {
    "spec", "updateStrategy", "rollingUpdate", "maxUnavailable"
  };

  private final SharedStore store = new SharedStore();
  private final Map<String, MemberServer> servers = new HashMap<>();
  @TempDir private Path scratch;

  @AfterEach
  void stop() {
    servers.values().forEach(MemberServer::close);
    store.close();
  }

  /// Starts a server, after it has stopped the running one of that name.
  private MemberServer start(String name) throws Exception {
    Optional.ofNullable(servers.remove(name)).ifPresent(MemberServer::close);
    StoreMember member = store.member(name);
    member.replicated = false;
    Path directory = scratch.resolve(name);
    Path firstKeys = scratch.resolve("a/pki");
    if (Files.notExists(directory) && Files.exists(firstKeys)) {
      Path keys = Files.createDirectories(directory.resolve("pki"));
      for (String file : List.of("ca.crt", "ca.key")) {
        Files.copy(firstKeys.resolve(file), keys.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    ServerOptions options =
        SharedStorePlugin.options(Files.createDirectories(directory), member)
            .withKubernetes(BuiltInApis.of(KubernetesRelease.of("1.36").defaults()));
    MemberServer server = new MemberServer(member, options);
    servers.put(name, server);
    return server.ready();
  }

  private static ObjectValue ok(MemberServer.Answer answer) {
    assertThat(answer.code()).as(answer.text()).isBetween(200, 201);
    return answer.body();
  }

  private static MemberServer.Answer post(MemberServer server, String step) {
    return server.send("POST " + PATH + "/" + step, "");
  }

  private static String statefulSet(String name) {
    return """
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "%s"},
         "spec": {"selector": {"matchLabels": {"a": "b"}},
           "template": {"metadata": {"labels": {"a": "b"}},
                        "spec": {"containers": [{"name": "c", "image": "i"}]}}}}
        """
        .formatted(name);
  }

  private void write(String key, String value) throws Exception {
    store.state.commit(Commit.create(Bytes.utf8(key), Bytes.utf8(value)));
  }

  @Test
  void serversAdoptAnUpgradeOneByOneAndObjectsGetTheNewDefaults() throws Exception {
    MemberServer a = start("a");
    start("b");
    ObjectValue untouched = ok(a.send("POST " + SETS, statefulSet("untouched")));
    ok(a.send("POST " + SETS, statefulSet("updated")));

    ObjectValue result = ok(post(a, "upgrade/1.37"));
    assertThat(result.flag("changed")).isTrue();
    assertThat(result.texts("changes", "enabledGates")).contains("MaxUnavailableStatefulSet");
    assertThat(ok(post(a, "upgrade/1.37")).flag("changed")).isFalse();

    MemberServer b = start("b");
    assertThat(a.get("/version").body().text("minor")).contains("36");
    assertThat(b.get("/version").body().text("minor")).contains("37");
    ObjectValue updated = ok(b.merge(SETS + "/updated", "{}"));
    assertThat(updated.integer(NEW_DEFAULT)).contains(1L);
    assertThat(updated.integer("metadata", "generation")).contains(1L);
    // The server that is behind keeps the new default.
    ObjectValue labeled =
        ok(a.merge(SETS + "/updated", "{\"metadata\": {\"labels\": {\"x\": \"y\"}}}"));
    assertThat(labeled.get("spec")).isEqualTo(updated.get("spec"));
    assertThat(ok(b.get(SETS + "/untouched"))).isEqualTo(untouched);
    assertThat(ok(b.get(PATH)).flag("defaultsPending")).isTrue();

    start("a");
    eventually(() -> !ok(b.get(PATH)).flag("defaultsPending"));
    assertThat(ok(b.get(SETS + "/untouched")).withoutAt("metadata", "resourceVersion"))
        .isEqualTo(
            untouched.withoutAt("metadata", "resourceVersion").withAt(Value.of(1), NEW_DEFAULT));
  }

  @Test
  void anUpgradeThatOneServerHasAdoptedCanOnlyBeRolledBack() throws Exception {
    MemberServer a = start("a");
    ClusterVersion.read(store.state).changeTo(KubernetesRelease.of("1.37"), List.of(), store.state);
    MemberServer b = start("b");
    ok(
        b.send(
            "POST " + RULES,
            "{\"metadata\": {\"name\": \"r\"}, \"spec\": {\"taint\": {\"key\": \"k\", \"effect\": \"NoSchedule\"}}}"));

    assertThat(post(a, "rollback/1.35").text())
        .contains("one minor version at a time", "kubernetes rollback 1.36");
    assertThat(ok(a.get(PATH + "/objects/1.36")).objects("findings"))
        .singleElement()
        .satisfies(finding -> assertThat(finding.texts("examples")).containsExactly("r"));
    ObjectValue result = ok(post(a, "rollback/1.36"));
    assertThat(result.objects("warnings"))
        .extracting(warning -> warning.text("message").orElseThrow())
        .containsExactly(
            "Kubernetes 1.36 will not serve resource.k8s.io/v1/devicetaintrules, which clients have used: \"admin\"");

    MemberServer.Answer further = post(a, "rollback/1.35");
    assertThat(further.code()).isEqualTo(409);
    assertThat(further.text()).contains("server b still serves Kubernetes 1.37");
    assertThat(VersionRecord.read(store.state)).isEmpty();
  }

  @Test
  void aServerRegistersWhenAFullStoreHasSpaceAgain() throws Exception {
    Bytes key = Bytes.utf8("/binnacle/kubernetes-servers/a");
    StoreMember member = store.member("a");
    member.noSpaceFor = Optional.of(key.utf8());
    try (MemberServer a = new MemberServer(member, scratch)) {
      a.ready();
      assertThat(store.state.read(key, ReadOptions.latest()).entry()).isEmpty();
      member.noSpaceFor = Optional.empty();
      eventually(() -> store.state.read(key, ReadOptions.latest()).entry().isPresent());
    }
  }

  @Test
  void anEntryHasThePluginsOfItsServer() throws Exception {
    StoreMember member = store.member("a");
    member.replicated = false;
    store.servers = List.of("a", "b");
    write(
        "/binnacle/kubernetes-servers/b",
        """
        {"store": "test", "version": "1.36", "notes": {}, "plugins": {"teams": {"version": "1.2", "checksum": "0badf00d"}}}""");

    assertThat(
            new ServerVersions(member, "a", KubernetesRelease.DEFAULT, Map.of())
                .all()
                .getLast()
                .plugins())
        .containsExactly(Map.entry("teams", new PluginBuild("1.2", "0badf00d")));
  }

  /// Every later release reads the entries of the servers.
  @Test
  void aServerThatIsDownBlocksAStepUntilItIsIgnored() throws Exception {
    store.servers = List.of("a");
    write(
        "/binnacle/kubernetes-servers/lost",
        "{\"store\": \"test\", \"version\": \"1.35\", \"notes\": {}}");
    write(
        "/binnacle/kubernetes-servers/restored",
        "{\"store\": \"other\", \"version\": \"1.35\", \"notes\": {}}");
    MemberServer a = start("a");

    assertThat(ok(post(a, "upgrade/1.37?dryRun=All")).objects("blockers"))
        .singleElement()
        .satisfies(
            blocker ->
                assertThat(blocker.text("message").orElseThrow())
                    .contains(
                        "server lost is down or unreachable, and may still serve Kubernetes 1.35"));
    assertThat(post(a, "upgrade/1.37").code()).isEqualTo(409);
    assertThat(ok(post(a, "upgrade/1.37?ignoreServer=lost&dryRun=All")).items("blockers"))
        .isEmpty();
    assertThat(VersionRecord.read(store.state)).isEmpty();

    assertThat(ok(post(a, "upgrade/1.37?ignoreServer=lost")).objects("status", "servers"))
        .hasSize(1);
    a.close();
    assertThat(
            store
                .state
                .read(Bytes.utf8("/binnacle/kubernetes-servers/a"), ReadOptions.latest())
                .entry())
        .isEmpty();
  }

  @Test
  void objectsWithFieldsOfANewerVersionCanBeReadUpdatedAndDeleted() throws Exception {
    // A new server rejects a store that already has objects.
    start("a");
    String pods = "/api/v1/namespaces/default/pods/";
    for (String name : List.of("patched", "applied", "deleted")) {
      write(
          "/registry/pods/default/" + name,
          """
          {"kind":"Pod","apiVersion":"v1","metadata":{"name":"%s","namespace":"default","uid":"1",
           "generation":1,"managedFields":[{"manager":"m","operation":"Apply","apiVersion":"v1",
             "fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:newer":{"f:a":{}}}}},
             {"manager":"creator","operation":"Update","apiVersion":"v1","fieldsType":"FieldsV1",
              "fieldsV1":{"f:spec":{"f:nodeName":{},"f:containers":{
                "k:{\\"name\\":\\"c\\"}":{".":{},"f:name":{},"f:image":{}}}}}}]},
           "spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}],"newer":{"a":1}}}
          """
              .formatted(name));
    }
    MemberServer a = start("a");

    assertThat(ok(a.get(pods + "patched")).integer("spec", "newer", "a")).contains(1L);
    assertThat(a.getAs(pods + "patched", "application/vnd.kubernetes.protobuf").code())
        .isEqualTo(200);
    for (ObjectValue written :
        List.of(
            ok(
                a.merge(
                    pods + "patched?fieldValidation=Strict",
                    "{\"metadata\": {\"labels\": {\"x\": \"y\"}}}")),
            ok(
                a.patch(
                    pods + "applied?fieldManager=m",
                    "application/apply-patch+yaml",
                    "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"applied\", \"labels\": {\"x\": \"y\"}}}")))) {
      assertThat(written.text("metadata", "labels", "x")).contains("y");
      assertThat(written.integer("metadata", "generation")).contains(1L);
      assertThat(written.at("spec", "newer")).isEmpty();
      assertThat(written.items("metadata", "managedFields")).isNotEmpty();
    }
    assertThat(ok(a.send("DELETE " + pods + "deleted", "")).at("metadata", "deletionTimestamp"))
        .isPresent();
  }

  @Test
  void deletingANamespaceDeletesTheObjectsOfKindsThatAreNoLongerServed() throws Exception {
    String key = "/registry/podcertificaterequests/gone/request";
    MemberServer a = start("a");
    ok(a.send("POST /api/v1/namespaces", "{\"metadata\": {\"name\": \"gone\"}}"));
    write(
        key,
        """
        {"kind":"PodCertificateRequest","apiVersion":"certificates.k8s.io/v1",
         "metadata":{"name":"request","namespace":"gone","uid":"1"},"spec":{}}
        """);

    ok(a.send("DELETE /api/v1/namespaces/gone", ""));

    eventually(() -> a.get("/api/v1/namespaces/gone").code() == 404);
    assertThat(store.state.read(Bytes.utf8(key), ReadOptions.latest()).entry()).isEmpty();
  }
}
