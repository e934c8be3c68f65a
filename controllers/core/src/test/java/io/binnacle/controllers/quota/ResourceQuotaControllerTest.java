package io.binnacle.controllers.quota;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.resource.v1.DeviceClass;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourceQuotaControllerTest {
  private static final GroupVersionResource QUOTAS = GroupVersionResource.core("resourcequotas");
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");
  private static final Duration CHECK_AFTER_CHANGE = Duration.ofSeconds(1);

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "resourcequota-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource :
        List.of(QUOTAS, PODS, CONFIG_MAPS, ResourceClaim.TYPE.resource())) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0"));
    }
  }

  private static void createPod(String name, String cpu) {
    cluster.create(
        PODS,
        """
            metadata: {name: %s}
            spec: {containers: [{name: main, image: none, resources: {requests: {cpu: %s}}}]}
            """
            .formatted(name, cpu));
  }

  private static void createQuota(String spec) {
    cluster.create(QUOTAS, "{metadata: {name: quota}, spec: " + spec + "}");
  }

  private static void eventuallyUsed(String used) {
    ObjectValue expected = TestCluster.parse(used);
    eventually(
        "used are " + used,
        () ->
            ResourceList.at(cluster.get(QUOTAS, "quota"), "status", "used")
                .hasEqualQuantities(ResourceList.at(ObjectValue.of("used", expected), "used")));
  }

  @Test
  void computesWhatPodsUse() {
    createPod("first", "500m");
    createPod("second", "1");
    createQuota("{hard: {requests.cpu: \"2\", pods: \"5\", count/pods: \"5\"}}");
    eventuallyUsed("{requests.cpu: 1500m, pods: \"2\", count/pods: \"2\"}");
    assertThatThrownBy(() -> createPod("third", "1")).hasMessageContaining("exceeded quota: quota");

    cluster.patch(PODS, "first", "status", "status: {phase: Succeeded}");
    eventuallyUsed("{requests.cpu: \"1\", pods: \"1\", count/pods: \"2\"}");
    cluster.delete(PODS, "second", "gracePeriodSeconds: 0");
    eventuallyUsed("{requests.cpu: \"0\", pods: \"0\", count/pods: \"1\"}");
    createPod("third", "1");
    eventuallyUsed("{requests.cpu: \"1\", pods: \"1\", count/pods: \"2\"}");
  }

  private static void createClaim(String metadata, int devices) {
    cluster.create(
        ResourceClaim.TYPE.resource(),
        """
            metadata: {%s}
            spec: {devices: {requests: [{name: a, exactly: {deviceClassName: gpu, count: %d}}]}}
            """
            .formatted(metadata, devices));
  }

  @Test
  void countsEachDeviceOnceAsTheExtendedResourceOfItsClass() {
    String used =
        "{requests.example.com/gpu: '%d', requests.deviceclass.resource.kubernetes.io/gpu: '%d'}";
    createQuota("{hard: " + used.formatted(5, 9) + "}");
    eventuallyUsed(used.formatted(0, 0));
    createClaim("name: before", 2);
    cluster.create(
        DeviceClass.TYPE.resource(),
        "{metadata: {name: gpu}, spec: {extendedResourceName: example.com/gpu}}");
    eventuallyUsed(used.formatted(2, 2));

    ObjectValue pod =
        cluster.create(
            PODS,
            """
            metadata: {name: pod}
            spec: {containers: [{name: main, image: none, resources: {limits: {example.com/gpu: 2}}}]}
            """);
    String ofPod =
        """
        annotations: {resource.kubernetes.io/extended-resource-claim: 'true'},
          ownerReferences: [{apiVersion: v1, kind: Pod, name: pod, uid: %s, controller: true}]\
        """
            .formatted(AnyObject.of(pod).uid());
    createClaim("name: first, " + ofPod, 2);
    eventuallyUsed(used.formatted(4, 4));
    assertThatThrownBy(() -> createClaim("name: second, " + ofPod, 2))
        .hasMessageContaining("exceeded quota: quota, requested: requests.example.com/gpu=2");

    cluster.delete(ResourceClaim.TYPE.resource(), "before", "{}");
    eventuallyUsed(used.formatted(2, 2));
  }

  @Test
  void countsAgainSoonAfterAChange() {
    eventually("the usage is changed between two counts", this::corruptUsageAfterACount);
    cluster.advance(CHECK_AFTER_CHANGE);
    eventuallyUsed("{pods: \"1\"}");
  }

  /// Makes the controller count, then overwrites the result.
  ///
  /// @return false if the machine stalled, so that the second count may already be over
  private boolean corruptUsageAfterACount() {
    deleteAll();
    createPod("first", "1");
    createPod("second", "1");
    createQuota("{hard: {pods: \"5\"}}");
    eventuallyUsed("{pods: \"2\"}");
    // No count is pending after this, except the periodic one.
    cluster.advance(CHECK_AFTER_CHANGE);
    Instant earliestSecondCount = cluster.now().plus(CHECK_AFTER_CHANGE);
    cluster.delete(PODS, "second", "gracePeriodSeconds: 0");
    eventuallyUsed("{pods: \"1\"}");
    // As if a pod had been created during the count.
    cluster.patch(QUOTAS, "quota", "status", "status: {used: {pods: \"0\"}}");
    return cluster.now().isBefore(earliestSecondCount);
  }

  @Test
  void countsObjectsOfAnyKind() {
    cluster.create(CONFIG_MAPS, "metadata: {name: first}");
    cluster.create(CONFIG_MAPS, "metadata: {name: second}");
    createQuota(
        "{hard: {configmaps: \"9\", count/configmaps: \"9\", count/leases.coordination.k8s.io:"
            + " \"1\", count/unknown.example.com: \"1\"}}");
    eventuallyUsed(
        "{configmaps: \"2\", count/configmaps: \"2\", count/leases.coordination.k8s.io: \"0\"}");
    cluster.delete(CONFIG_MAPS, "first", "");
    eventuallyUsed(
        "{configmaps: \"1\", count/configmaps: \"1\", count/leases.coordination.k8s.io: \"0\"}");
  }

  @Test
  void countsWhatMatchesTheScopes() {
    createPod("burstable", "1");
    cluster.create(
        PODS, "{metadata: {name: besteffort}, spec: {containers: [{name: main, image: none}]}}");
    createQuota("{hard: {pods: \"5\"}, scopes: [BestEffort]}");
    eventuallyUsed("{pods: \"1\"}");
  }

  @Test
  void countsTheNodePortsOfServices() {
    // The Service `kubernetes` is there too.
    cluster.create(
        SERVICES, "{metadata: {name: web}, spec: {type: NodePort, ports: [{port: 80}]}}");
    createQuota(
        "{hard: {services: \"5\", services.nodeports: \"1\", services.loadbalancers: \"1\"}}");
    eventuallyUsed("{services: \"2\", services.nodeports: \"1\", services.loadbalancers: \"0\"}");
    cluster.patch(SERVICES, "web", "", "spec: {type: ClusterIP, ports: [{port: 80}]}");
    eventuallyUsed("{services: \"2\", services.nodeports: \"0\", services.loadbalancers: \"0\"}");
    cluster.delete(SERVICES, "web", "");
    eventuallyUsed("{services: \"1\", services.nodeports: \"0\", services.loadbalancers: \"0\"}");
  }

  @Test
  void followsChangedLimits() {
    createQuota("{hard: {pods: \"1\"}}");
    eventuallyUsed("{pods: \"0\"}");
    cluster.patch(QUOTAS, "quota", "", "spec: {hard: {pods: null, configmaps: \"3\"}}");
    eventuallyUsed("{configmaps: \"0\"}");
    String version = version();
    cluster.remains("the quota as it is", () -> version().equals(version));
  }

  private static String version() {
    return cluster.get(QUOTAS, "quota").text("metadata", "resourceVersion").orElse("");
  }
}
