package io.binnacle.controllers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.service.LoadBalancers;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.kinds.volume.StorageClasses;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.networking.v1.Ingress;
import io.binnacle.views.storage.v1.StorageClass;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulationCleanupControllerTest {
  private static final String CLEANUP = "simulation-cleanup-controller";
  private static final GroupVersionResource SERVICES = Service.TYPE.resource();
  private static final GroupVersionResource NODES = Node.TYPE.resource();
  private static final GroupVersionResource VOLUMES = PersistentVolume.TYPE.resource();

  @TempDir private Path directory;

  private static void createService(TestCluster cluster, String name) {
    cluster.create(
        SERVICES,
        "{metadata: {name: %s}, spec: {type: LoadBalancer, ports: [{port: 80}]}}".formatted(name));
  }

  /// Writes what release 0.6.0 wrote, which a cloud also does.
  private static void createBalancedService(
      TestCluster cluster, String name, String manager, String ip) {
    createService(cluster, name);
    cluster.writeAs(
        manager,
        "PATCH",
        "/api/v1/namespaces/default/services/" + name + "/status",
        "{metadata: {finalizers: [%s]}, status: {loadBalancer: {ingress: [{ip: %s}]}}}"
            .formatted(LoadBalancers.FINALIZER, ip));
  }

  private static void createIngress(TestCluster cluster, String name, String manager) {
    cluster.create(
        Ingress.TYPE.resource(),
        "{metadata: {name: %s}, spec: {defaultBackend: {service: {name: a, port: {number: 80}}}}}"
            .formatted(name));
    cluster.writeAs(
        manager,
        "PATCH",
        "/apis/networking.k8s.io/v1/namespaces/default/ingresses/" + name + "/status",
        "status: {loadBalancer: {ingress: [{ip: 198.51.100.1}]}}");
  }

  private static void createDefaultClass(TestCluster cluster, String name, String provisioner) {
    cluster.create(
        StorageClass.TYPE.resource(),
        """
            metadata: {name: %s, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
            provisioner: %s
            """
            .formatted(name, provisioner));
  }

  private static boolean isDefault(TestCluster cluster, String name) {
    return StorageClasses.isDefault(
        StorageClass.of(cluster.get(StorageClass.TYPE.resource(), name)));
  }

  private static boolean hasAddress(
      TestCluster cluster, GroupVersionResource resource, String name) {
    return !cluster.get(resource, name).items("status", "loadBalancer", "ingress").isEmpty();
  }

  private static boolean isBalanced(TestCluster cluster, String name) {
    return hasAddress(cluster, SERVICES, name)
        && Service.of(cluster.get(SERVICES, name)).hasFinalizer(LoadBalancers.FINALIZER);
  }

  @Test
  void simulationsEndWhenARealNodeJoins() throws Exception {
    try (TestCluster cluster =
        TestCluster.start(
            directory,
            Map.of(
                CLEANUP,
                TestCluster.parse("wait-for-real-node: true"),
                "service-lb-controller",
                ObjectValue.empty()))) {
      createService(cluster, "web");
      createIngress(cluster, "simulated", "hollow-ingress-controller");
      createIngress(cluster, "served", "nginx-ingress-controller");
      createDefaultClass(cluster, "standard", SimulatedVolumes.PROVISIONER);
      createDefaultClass(cluster, "disk", "example.com/disk");
      assertThat(hasAddress(cluster, SERVICES, "web")).isTrue();
      assertThat(hasAddress(cluster, Ingress.TYPE.resource(), "simulated")).isTrue();
      assertThat(isDefault(cluster, "standard")).isTrue();

      cluster.registerKubelet("real");

      assertThat(hasAddress(cluster, SERVICES, "web")).isFalse();
      assertThat(hasAddress(cluster, Ingress.TYPE.resource(), "simulated")).isFalse();
      assertThat(hasAddress(cluster, Ingress.TYPE.resource(), "served")).isTrue();
      assertThat(isDefault(cluster, "standard")).isFalse();
      assertThat(isDefault(cluster, "disk")).isTrue();
    }
  }

  @Test
  void releasesOnlyTheServicesThatAnEarlierReleaseSimulated() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, CLEANUP)) {
      createBalancedService(cluster, "simulated", "cloud-controller-manager", "192.0.2.1");
      createBalancedService(cluster, "cloud", "cloud-controller-manager", "203.0.113.7");
      createBalancedService(cluster, "lab", "metallb", "192.0.2.2");
      assertThat(hasAddress(cluster, SERVICES, "simulated")).isFalse();
      assertThat(cluster.get(SERVICES, "simulated").texts("metadata", "finalizers")).isEmpty();
      assertThat(isBalanced(cluster, "cloud")).isTrue();
      assertThat(isBalanced(cluster, "lab")).isTrue();

      cluster.create(NODES, "{metadata: {name: vm}, spec: {providerID: 'cloud://vm'}}");
      createBalancedService(cluster, "ambiguous", "cloud-controller-manager", "192.0.2.3");

      assertThat(isBalanced(cluster, "ambiguous")).isTrue();
    }
  }

  @Test
  void confinesAnEarlierVolumeOnlyIfNoNodeCanHaveItsData() throws Exception {
    try (TestCluster cluster = startWithOnlyHollowNodes()) {
      cluster.create(
          NODES, "metadata: {name: hollow-0, annotations: {binnacle.io/hollow: 'true'}}");
      createMountableVolume(cluster, "empty");
      cluster.registerKubelet("real");
      createMountableVolume(cluster, "used");

      assertThat(SimulatedVolumes.isMountable(PersistentVolume.of(cluster.get(VOLUMES, "empty"))))
          .isFalse();
      assertThat(cluster.get(VOLUMES, "used").at("spec", "nodeAffinity")).isEmpty();
    }
  }

  private TestCluster startWithOnlyHollowNodes() throws Exception {
    return TestCluster.start(
        directory,
        Map.of(CLEANUP, TestCluster.parse("{wait-for-real-node: true, only-hollow-nodes: true}")));
  }

  @Test
  void confinesNoVolumeAfterARealNodeHasLeft() throws Exception {
    try (TestCluster cluster = startWithOnlyHollowNodes()) {
      cluster.create(
          NODES,
          """
              metadata: {name: hollow-0, annotations: {binnacle.io/hollow: 'true'}}
              spec: {taints: [{key: binnacle.io/real-nodes-joined, effect: NoSchedule}]}
              """);
      createMountableVolume(cluster, "used");

      assertThat(cluster.get(VOLUMES, "used").at("spec", "nodeAffinity")).isEmpty();
    }
  }

  @Test
  void confinesNoVolumeOnAServerForRealNodes() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, CLEANUP)) {
      cluster.create(
          NODES, "metadata: {name: hollow-0, annotations: {binnacle.io/hollow: 'true'}}");
      createMountableVolume(cluster, "used");

      assertThat(cluster.get(VOLUMES, "used").at("spec", "nodeAffinity")).isEmpty();
    }
  }

  @Test
  void addressesFromTheAdministratorsPoolStay() throws Exception {
    ObjectValue pool = TestCluster.parse("address-pool: 10.1.0.0/24");
    try (TestCluster cluster =
        TestCluster.start(directory, Map.of(CLEANUP, pool, "service-lb-controller", pool))) {
      cluster.registerKubelet("real");
      createBalancedService(cluster, "earlier", "cloud-controller-manager", "10.1.0.9");
      createService(cluster, "new");

      assertThat(
              Service.of(cluster.get(SERVICES, "earlier"))
                  .status()
                  .loadBalancer()
                  .ingress()
                  .stream())
          .map(ingress -> ingress.ip())
          .containsExactly("10.1.0.9");
      assertThat(cluster.get(SERVICES, "earlier").texts("metadata", "finalizers")).isEmpty();
      assertThat(hasAddress(cluster, SERVICES, "new")).isTrue();
    }
  }

  @Test
  void hollowNodesGetBackOnlyTheDefaultClassThatTheCleanupHasUnmarked() throws Exception {
    try (TestCluster cluster = startWithOnlyHollowNodes()) {
      createDefaultClass(cluster, "standard", SimulatedVolumes.PROVISIONER);
      cluster.registerKubelet("real");
      assertThat(isDefault(cluster, "standard")).isFalse();
      createDefaultClass(cluster, "disk", "example.com/disk");
      cluster.delete(NODES, "real", "");
      assertThat(isDefault(cluster, "standard")).isFalse();

      cluster.delete(StorageClass.TYPE.resource(), "disk", "");
      assertThat(isDefault(cluster, "standard")).isTrue();

      cluster.writeAs(
          "kubectl",
          "PATCH",
          "/apis/storage.k8s.io/v1/storageclasses/standard",
          "metadata: {annotations: {storageclass.kubernetes.io/is-default-class: 'false'}}");
      assertThat(isDefault(cluster, "standard")).isFalse();
    }
  }

  @Test
  void readsTheStoredMarkOfAnUnmarkedClass() throws Exception {
    try (TestCluster cluster = startWithOnlyHollowNodes()) {
      cluster.create(
          StorageClass.TYPE.resource(),
          """
              metadata: {name: standard, annotations: {binnacle.io/default-with-hollow-nodes: "true"}}
              provisioner: binnacle.io/simulated
              """);

      assertThat(isDefault(cluster, "standard")).isTrue();
    }
  }

  private static void createMountableVolume(TestCluster cluster, String name) {
    cluster.create(
        VOLUMES,
        """
            metadata: {name: %s, annotations: {pv.kubernetes.io/provisioned-by: binnacle.io/simulated}}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
              hostPath: {path: /var/lib/simulated/pv, type: DirectoryOrCreate}
            """
            .formatted(name));
  }
}
