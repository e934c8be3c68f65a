package io.binnacle.cli.undelete;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import io.binnacle.undelete.ObjectRef;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `undelete` and `history` with servers in this process. `UndeleteIT` has several servers.
@Tag(Tier.FULL)
class UndeleteCommandTest {
  private static final String SHOP = "/api/v1/namespaces/shop";
  private static final String APPS = "/apis/apps/v1/namespaces/shop";
  private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String QUEUES = "/apis/example.com/v1/namespaces/shop/queues";
  private static final String POD =
      "{metadata: {labels: {app: web}}, spec: {restartPolicy: %s, containers: [{name: c, image: i}]}}";
  private static final String ENCRYPTION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: %s, secret: %s}]}}]}]
      """;

  @TempDir private Path folder;

  @SuppressWarnings("NullAway.Init")
  private ServerHere server;

  @AfterEach
  void stop() {
    server.close();
  }

  private void start(String... flags) throws Exception {
    server = ServerHere.start(folder.resolve("data"), flags);
  }

  private String run(int status, String line) {
    return ServerHere.run(status, (line + " --data-dir=" + folder.resolve("data")).split(" "));
  }

  private ObjectValue create(String path, String yaml) throws SpiException {
    return server.admin().send("POST", path, "application/yaml", yaml).object();
  }

  private ObjectValue get(String path) throws SpiException {
    return server.admin().get(path).object();
  }

  private boolean exists(String path) throws SpiException {
    return server.admin().get(path).succeeded();
  }

  private void delete(String path) throws Exception {
    server.admin().delete(path).object();
    Polling.eventually(() -> !exists(path));
  }

  private static ObjectValue comparable(ObjectValue object) {
    return object.withoutAt("metadata", "resourceVersion");
  }

  private void createShop() throws SpiException {
    create("/api/v1/namespaces", "metadata: {name: shop}");
    create(SHOP + "/secrets", "{metadata: {name: db}, stringData: {password: hunter2}}");
  }

  private static String ownedBy(String name, ObjectValue owner) {
    return "metadata: {name: %s, ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s}]}"
        .formatted(
            name,
            owner.text("apiVersion").orElseThrow(),
            owner.text("kind").orElseThrow(),
            Metadata.name(owner),
            Metadata.uid(owner));
  }

  @Test
  void aNamespaceReturnsUnlessThatWouldMislead() throws Exception {
    start("--store=memory");
    createShop();
    create(SHOP + "/configmaps", "metadata: {name: revoked}");
    create(SHOP + "/configmaps", "metadata: {name: unwanted}");
    delete(SHOP + "/configmaps/revoked");
    create(
        SHOP + "/services",
        "{metadata: {name: web}, spec: {type: NodePort, ports: [{port: 80, nodePort: 30111}]}}");
    create(
        SHOP + "/persistentvolumeclaims",
        "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
    create(
        APPS + "/deployments",
        "{metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: %s}}"
            .formatted(
                POD.formatted(
                    "Always, volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]")));
    create(
        "/apis/batch/v1/namespaces/shop/jobs",
        "{metadata: {name: migrate}, spec: {template: %s}}"
            .formatted(POD.formatted("Never, nodeSelector: {a: b}")));
    Polling.eventually(
        () -> get(APPS + "/deployments/web").integer("status", "readyReplicas").isPresent());
    ObjectValue secret = get(SHOP + "/secrets/db");
    ObjectValue service = get(SHOP + "/services/web");
    String replicaSet = Metadata.uid(get(APPS + "/replicasets").objects("items").getFirst());
    String volume =
        "/api/v1/persistentvolumes/"
            + get(SHOP + "/persistentvolumeclaims/data").text("spec", "volumeName").orElseThrow();
    delete(SHOP);
    Polling.eventually(() -> !exists(volume));
    create(
        "/api/v1/namespaces/default/services",
        "{metadata: {name: squatter}, spec: {type: NodePort, ports: [{port: 80, nodePort: 30111}]}}");

    assertThat(run(0, "history ns/shop"))
        .contains("by kubernetes-admin", "binnacle undelete ns/shop")
        .doesNotContain("Only the server");
    assertThat(run(1, "undelete secret/db -n shop")).contains("also name namespace/shop");
    assertThat(run(1, "undelete " + volume.replace("/api/v1/", "")))
        .contains("its disk was deleted too");
    assertThat(run(2, "undelete ns/shop --skip cm/unwnated"))
        .contains("is not among the deleted objects");
    assertThat(run(1, "undelete ns/shop"))
        .contains(
            "when kubernetes-admin deleted Namespace shop",
            "CONFLICT    Service shop/web: the node port 30111 belongs to Service default/squatter",
            "DATA LOST   PersistentVolumeClaim shop/data",
            "revives     ServiceAccount shop/default",
            "leaves out  ConfigMap shop/revoked: it was deleted earlier",
            "nothing was changed")
        .doesNotContain("hunter2");
    String command = "undelete ns/shop --empty-volumes --new-addresses --skip cm/unwanted";
    assertThat(run(0, command + " --dry-run")).contains("Secret shop/db");
    assertThat(exists(SHOP)).isFalse();

    run(0, command);
    Polling.eventually(
        () -> get(SHOP + "/pods?fieldSelector=status.phase=Running").objects("items").size() == 1);
    assertThat(comparable(get(SHOP + "/secrets/db"))).isEqualTo(comparable(secret));
    assertThat(get(SHOP + "/services/web").text("spec", "clusterIP"))
        .isEqualTo(service.text("spec", "clusterIP"));
    assertThat(get(APPS + "/replicasets").objects("items"))
        .map(Metadata::uid)
        .containsExactly(replicaSet);
    assertThat(get("/apis/batch/v1/namespaces/shop/jobs/migrate").flag("spec", "suspend")).isTrue();
    assertThat(get(SHOP + "/configmaps").objects("items"))
        .map(Metadata::name)
        .containsExactly("kube-root-ca.crt");

    delete(SHOP + "/secrets/db");
    assertThat(run(0, command)).contains("it is back already", "Restored 0 objects");
  }

  @Test
  void aCrdReturnsWithItsObjectsAndTheirDependentsForAnAdministratorOnly() throws Exception {
    Path audit = folder.resolve("audit.log");
    Path policy =
        Files.writeString(
            folder.resolve("audit.yaml"),
            "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata, users: [kubernetes-admin]}]}");
    start(
        "--store=memory",
        "--nodes=0",
        "--audit-policy-file=" + policy,
        "--audit-log-path=" + audit);
    createShop();
    create(
        CRDS,
        """
        metadata: {name: queues.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {plural: queues, kind: Queue}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
        """);
    Polling.eventually(() -> exists(QUEUES));
    ObjectValue queue =
        create(
            QUEUES,
            "{apiVersion: example.com/v1, kind: Queue, metadata: {name: mail}, status: {id: 7}}");
    ObjectValue child = create(SHOP + "/configmaps", ownedBy("child", queue));
    ObjectValue grandchild = create(SHOP + "/configmaps", ownedBy("grandchild", child));
    delete(CRDS + "/queues.example.com");
    Polling.eventually(
        () -> !exists(SHOP + "/configmaps/grandchild") && !exists("/apis/example.com/v1"));

    assertThat(run(0, "history queue/mail -n shop"))
        .contains(
            "Queue shop/mail was deleted at",
            "by kubernetes-admin.",
            "binnacle undelete crd/queues.example.com");
    assertThat(run(1, "history cm/never"))
        .contains("compacted", "binnacle undelete cm/never -n default");
    assertThat(run(1, "undelete queue/mail -n shop")).contains("also name crd/queues.example.com");
    assertThat(run(1, "undelete cm/child -n shop"))
        .contains("its owner Queue mail does not return");

    String rbac = "/apis/rbac.authorization.k8s.io/v1/";
    create(
        rbac + "clusterroles",
        "{metadata: {name: paths}, rules: [{verbs: ['*'], nonResourceURLs: ['*']}, {verbs: [get, list, create], apiGroups: ['*'], resources: ['*']}]}");
    create(
        rbac + "clusterrolebindings",
        "{metadata: {name: paths}, roleRef: {kind: ClusterRole, name: paths}, subjects: [{kind: User, name: eve}]}");
    Path eve =
        Files.writeString(
            folder.resolve("eve"),
            run(0, "kubeconfig create --user eve").replaceFirst("^cluster: .*\n", ""));
    assertThat(ServerHere.run(1, "undelete", "crd/queues.example.com", "--kubeconfig=" + eve))
        .contains("only a user with all permissions");

    run(0, "undelete crd/queues.example.com");
    assertThat(comparable(get(QUEUES + "/mail"))).isEqualTo(comparable(queue));
    assertThat(comparable(get(SHOP + "/configmaps/child"))).isEqualTo(comparable(child));
    assertThat(comparable(get(SHOP + "/configmaps/grandchild"))).isEqualTo(comparable(grandchild));
    Polling.eventually(
        () ->
            Files.readAllLines(audit).stream()
                .anyMatch(
                    line ->
                        line.contains("binnacle-undelete")
                            && line.contains("\"verb\":\"create\"")
                            && line.contains("\"name\":\"mail\"")));

    // The garbage collector has forgotten neither the dependents nor how to delete them.
    delete(QUEUES + "/mail");
    Polling.eventually(() -> !exists(SHOP + "/configmaps/grandchild"));

    String versions =
        "{\"spec\": {\"versions\": [{\"name\": \"v1\", \"served\": false, \"storage\": false, %s}, {\"name\": \"v2\", \"served\": true, \"storage\": true, %1$s}]}}"
            .formatted(
                "\"schema\": {\"openAPIV3Schema\": {\"type\": \"object\", \"x-kubernetes-preserve-unknown-fields\": true}}");
    server
        .admin()
        .send("PATCH", CRDS + "/queues.example.com", "application/merge-patch+json", versions)
        .object();
    Polling.eventually(() -> !exists(QUEUES));
    run(0, "undelete queue/mail -n shop");
    assertThat(get(QUEUES.replace("v1", "v2") + "/mail").get("status"))
        .isEqualTo(queue.get("status"));
  }

  @Test
  void aPolicyFromAFileJudgesTheObjectsOnceTheirNamespaceIsBack() throws Exception {
    Path policies = Files.createDirectory(folder.resolve("policies"));
    Files.writeString(
        policies.resolve("policy.yaml"),
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: labels.static.k8s.io}
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
            resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: ["*"]}]
          validations: [{expression: "!has(object.metadata.annotations) || !('banned' in object.metadata.annotations)"}]
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: labels.static.k8s.io}
        spec: {policyName: labels.static.k8s.io, validationActions: [Deny]}
        """);
    Path admission =
        Files.writeString(
            folder.resolve("admission.yaml"),
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AdmissionConfiguration
            plugins:
            - name: ValidatingAdmissionPolicy
              configuration:
                apiVersion: apiserver.config.k8s.io/v1
                kind: ValidatingAdmissionPolicyConfiguration
                staticManifestsDir: '%s'
            """
                .formatted(policies));
    start("--store=memory", "--admission-control-config-file=" + admission);
    createShop();
    create(SHOP + "/configmaps", "metadata: {name: late}");
    server
        .admin()
        .send(
            "PUT",
            SHOP + "/configmaps/late",
            "application/yaml",
            "metadata: {name: late, annotations: {banned: a}}")
        .object();
    Polling.eventually(() -> exists(SHOP + "/serviceaccounts/default"));
    ObjectValue secret = get(SHOP + "/secrets/db");
    delete(SHOP);

    assertThat(run(1, "undelete ns/shop"))
        .contains("cannot restore ConfigMap shop/late", "failed expression");
    run(0, "undelete ns/shop --skip configmap/late");

    assertThat(comparable(get(SHOP + "/secrets/db"))).isEqualTo(comparable(secret));
    assertThat(exists(SHOP + "/configmaps/late")).isFalse();
  }

  @Test
  void afterCompactionAndAKeyRotationTheBackupsHaveTheObjects() throws Exception {
    Path key = Files.write(folder.resolve("key"), new byte[32]);
    Path encryption =
        Files.writeString(
            folder.resolve("encryption.yaml"), ENCRYPTION.formatted("first", "A".repeat(32)));
    Path config =
        Files.writeString(
            folder.resolve("config.yaml"), "storage: {h2: {compaction-interval: PT1S}}");
    Path backups = folder.resolve("backups");
    List<String> flags =
        List.of(
            "--store=h2",
            "--nodes=0",
            "--config=" + config,
            "--encryption-provider-config=" + encryption,
            "--backup-key-file=" + key,
            "--backup-dir=" + backups);
    String withKey = " --key-file=" + key;
    try (ServerHere _ =
        ServerHere.start(folder.resolve("other"), "--store=h2", "--controllers=-*")) {
      ServerHere.run(
          "backup",
          folder.resolve("foreign").toString(),
          "--key-file=" + key,
          "--data-dir=" + folder.resolve("other"));
    }
    Instant afterForeign = Instant.now();
    start(flags.toArray(String[]::new));
    createShop();
    ObjectValue secret = get(SHOP + "/secrets/db");
    ObjectValue role =
        create("/apis/rbac.authorization.k8s.io/v1/clusterroles", ownedBy("of-shop", get(SHOP)));
    run(0, "backup " + folder.resolve("without-keys") + " --include-keys=false");
    run(0, "backup " + backups.resolve("binnacle-20200101T000000.000Z.backup") + withKey);
    delete(SHOP);
    Polling.eventually(() -> !exists("/apis/rbac.authorization.k8s.io/v1/clusterroles/of-shop"));
    run(0, "backup " + backups.resolve("binnacle-20200102T000000.000Z.backup") + withKey);
    assertThat(run(0, "undelete ns/shop --dry-run --from " + folder.resolve("without-keys")))
        .contains("Secret shop/db");
    server.close();

    Files.writeString(encryption, ENCRYPTION.formatted("second", "B".repeat(32)));
    start(flags.toArray(String[]::new));
    Polling.eventually(() -> server.admin().get(SHOP + "?binnacleView=history").status() == 404);
    assertThat(run(1, "undelete ns/typo")).contains("found no copy of Namespace typo");
    assertThat(run(2, "undelete ns/shop --from " + folder.resolve("foreign") + withKey))
        .contains("a backup of another cluster");
    Files.copy(folder.resolve("foreign"), backups.resolve("binnacle-20190101T000000.000Z.backup"));
    UndeleteClient.Found foreign =
        new UndeleteClient(server.admin())
            .searchBackup(
                List.of(new ObjectRef(ObjectRef.NAMESPACE, "", "default")),
                Optional.of(afterForeign.toString()));
    assertThat(foreign.end().source()).contains("binnacle-20190101T000000.000Z.backup");
    assertThat(foreign.end().failure()).isEmpty();
    assertThat(foreign.objects()).as("what the server shows of another cluster").isEmpty();
    assertThat(run(1, "undelete ns/shop --from " + folder.resolve("without-keys")))
        .contains("MISSING     /registry/secrets/shop/db");

    assertThat(run(0, "undelete ns/shop"))
        .containsPattern(
            "from the backup binnacle-20200101T000000.000Z.backup, as of \\S+ \\(\\w+ ago\\)");
    assertThat(comparable(get(SHOP + "/secrets/db"))).isEqualTo(comparable(secret));
    assertThat(comparable(get("/apis/rbac.authorization.k8s.io/v1/clusterroles/of-shop")))
        .isEqualTo(comparable(role));
  }
}
