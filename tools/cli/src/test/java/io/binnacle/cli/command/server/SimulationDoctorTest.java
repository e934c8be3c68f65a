package io.binnacle.cli.command.server;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class SimulationDoctorTest {
  private static final String VOLUMES = "/api/v1/persistentvolumes";

  /// As release 0.6.0 left them.
  private static final String LEFTOVERS =
      """
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: database, annotations: {pv.kubernetes.io/provisioned-by: binnacle.io/simulated}}
      spec:
        capacity: {storage: 1Gi}
        accessModes: [ReadWriteOnce]
        hostPath: {path: /var/lib/simulated/database, type: DirectoryOrCreate}
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      provisioner: binnacle.io/simulated
      ---
      apiVersion: v1
      kind: Node
      metadata: {name: invented, annotations: {binnacle.io/hollow: "true", binnacle.io/exported: "true"}}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: shops.example.com
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"conversion":{"strategy":"Webhook"}}}'
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Shop, plural: shops}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      """;

  private static final String REAL_NODE =
      """
      metadata: {name: real, labels: {kubernetes.io/os: linux}}
      status: {nodeInfo: {containerRuntimeVersion: "containerd://2.1.0"}}
      """;

  private static List<String> findings(ApiClient admin) throws Exception {
    return admin.get("/binnacle/doctor").object().objects("findings").stream()
        .filter(finding -> finding.hasTextAt("simulation", "check"))
        .map(
            finding ->
                finding.text("subject").orElseThrow()
                    + finding.text("message").orElseThrow().replaceFirst(".*: ", ": "))
        .toList();
  }

  @Test
  void listsWhatIsSimulatedOnceARealNodeHasJoined(@TempDir Path folder) throws Exception {
    Path manifests = Files.writeString(folder.resolve("m.yaml"), LEFTOVERS);
    try (ServerHere server =
        ServerHere.start(
            folder.resolve("data"), "--controllers=-*", "--nodes=0", "--manifests=" + manifests)) {
      ApiClient admin = server.admin();
      assertThat(findings(admin)).isEmpty();

      admin.send("POST", "/api/v1/nodes?fieldManager=kubelet", "application/yaml", REAL_NODE);

      String[] others = {
        "default-storage-class: standard",
        "nodes: invented",
        "conversion-webhooks: shops.example.com"
      };
      eventually(() -> !findings(admin).isEmpty());
      assertThat(findings(admin))
          .hasSize(4)
          .contains("mountable-volumes: database")
          .contains(others);

      admin.send(
          "PATCH",
          VOLUMES + "/database",
          "application/merge-patch+json",
          """
          {"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions":
            [{"key": "binnacle.io/hollow", "operator": "In", "values": ["true"]}]}]}}}}
          """);
      eventually(() -> findings(admin).contains("confined-volumes: database"));
      assertThat(admin.get("/binnacle/doctor").text()).doesNotContain("no data");

      admin.send(
          "PATCH",
          VOLUMES + "/database",
          "application/merge-patch+json",
          "{\"metadata\":{\"annotations\":null}}");

      eventually(() -> findings(admin).size() == others.length);
      assertThat(findings(admin)).contains(others);
    }
  }
}
