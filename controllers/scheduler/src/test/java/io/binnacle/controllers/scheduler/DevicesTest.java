package io.binnacle.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceClaimTemplate;
import io.binnacle.views.scheduling.v1.PriorityClass;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tier.FULL)
class DevicesTest {
  private static final String GROUP = "resource.k8s.io";
  private static final GroupVersionResource CLAIMS =
      new GroupVersionResource(GROUP, "v1", "resourceclaims");
  private static final GroupVersionResource CLASSES =
      new GroupVersionResource(GROUP, "v1", "deviceclasses");
  private static final GroupVersionResource SLICES =
      new GroupVersionResource(GROUP, "v1", "resourceslices");

  @TempDir Path directory;

  @Test
  void givesClaimedDevicesToPods() throws Exception {
    try (TestCluster cluster =
        TestCluster.start(directory, "scheduler", "resourceclaim-controller")) {
      SchedulingCluster scheduling = withDevices(cluster);
      createClaim(cluster, "one", "device.attributes['gpu.example.com'].memory == 80");
      createClaim(cluster, "two", "device.attributes['gpu.example.com'].memory == 80");
      scheduling.createPod("first", "1", claim("one"));
      scheduling.awaitNode("first", "b");
      ObjectValue claim = cluster.get(CLAIMS, "one");
      assertThat(claim.objects("status", "allocation", "devices", "results"))
          .singleElement()
          .satisfies(result -> assertThat(result.text("device")).contains("large"));
      assertThat(claim.objects("status", "reservedFor"))
          .singleElement()
          .satisfies(user -> assertThat(user.text("name")).contains("first"));

      scheduling.createPod("second", "1", claim("two"));
      scheduling.awaitMessage(
          "second",
          "0/2 nodes are available: 2 cannot allocate all claims."
              + " preemption: 0/2 nodes are available: 2 Preemption is not helpful for"
              + " scheduling.");
      cluster.delete(Pod.TYPE.resource(), "first", "gracePeriodSeconds: 0");
      cluster.delete(CLAIMS, "one", "");
      scheduling.awaitNode("second", "b");
    }
  }

  @Test
  void waitsForTheEndOfATaintRuleAndPreemptsOn137() throws Exception {
    try (TestCluster cluster =
        TestCluster.start(directory, KubernetesRelease.of("1.37").defaults(), "scheduler")) {
      SchedulingCluster scheduling = withDevices(cluster);
      GroupVersionResource rules = DeviceTaintRule.TYPE.resource();
      cluster.create(
          rules,
          "{metadata: {name: all}, spec: {deviceSelector: {}, taint: {key: a, effect:"
              + " NoSchedule}}}");
      createClaim(cluster, "one", "true");
      scheduling.createPod("first", "2", claim("one"));
      scheduling.awaitMessage(
          "first",
          "0/2 nodes are available: 2 cannot allocate all claims. preemption: 0/2 nodes are"
              + " available: 2 Preemption is not helpful for scheduling.");
      cluster.delete(rules, "all", "");
      scheduling.awaitNode("first", "b");

      cluster.create(PriorityClass.TYPE.resource(), "{metadata: {name: high}, value: 10}");
      scheduling.createPod(
          "urgent",
          "2",
          "nodeSelector: {kubernetes.io/hostname: b}\n  priorityClassName: high\n  priority: 10");
      scheduling.awaitEvent(
          "urgent",
          "FailedScheduling",
          "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) didn't match Pod's node"
              + " affinity/selector. preemption: found a potential placement for pod on node b,"
              + " preempting 1 victims");
      cluster.delete(Pod.TYPE.resource(), "first", "gracePeriodSeconds: 0");
      scheduling.awaitNode("urgent", "b");
    }
  }

  @Test
  void writesNothingOfLaterFeaturesOn134() throws Exception {
    try (TestCluster cluster =
        TestCluster.start(
            directory,
            KubernetesRelease.of("1.34").defaults(),
            "scheduler",
            "resourceclaim-controller")) {
      SchedulingCluster scheduling = withDevices(cluster);
      cluster.create(
          ResourceClaimTemplate.TYPE.resource(),
          """
              metadata: {name: any}
              spec:
                spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}
              """);
      scheduling.createPod(
          "p", "1", "resourceClaims: [{name: gpu, resourceClaimTemplateName: any}]");
      scheduling.awaitNode("p", "b");
      // On 1.34, binding does not clear a nomination.
      assertThat(scheduling.pod("p").at("status", "nominatedNodeName")).isEmpty();
      ResourceClaim claim = ResourceClaim.of(cluster.list(CLAIMS).getFirst());
      assertThat(claim.controllerRef().orElseThrow().blockOwnerDeletion()).contains(true);
    }
  }

  @Test
  void sharesClaimsAndWaitsForGeneratedOnes() throws Exception {
    try (TestCluster cluster =
        TestCluster.start(directory, "scheduler", "resourceclaim-controller")) {
      SchedulingCluster scheduling = withDevices(cluster);
      createClaim(cluster, "shared", "device.attributes['gpu.example.com'].memory == 80");
      cluster.withoutWaiting(
          () -> {
            for (int i = 0; i < 6; i++) {
              scheduling.createPod("user-" + i, "100m", claim("shared"));
            }
          });
      for (int i = 0; i < 6; i++) {
        scheduling.awaitNode("user-" + i, "b");
      }
      cluster.create(
          new GroupVersionResource(GROUP, "v1", "resourceclaimtemplates"),
          """
              metadata: {name: any}
              spec:
                spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}
              """);
      scheduling.createPod(
          "single", "1", "resourceClaims: [{name: gpu, resourceClaimTemplateName: any}]");
      scheduling.awaitNode("single", "b");
    }
  }

  @Test
  void waitsForBindingConditionsAndReallocatesAfterAFailureOrTimeout() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "scheduler")) {
      SchedulingCluster scheduling = withDevices(cluster);
      awaitPodWithUnattachedDevice(cluster, scheduling);
      String prefix = "running PreBind plugin \"DynamicResources\": device binding ";

      setDeviceCondition(cluster, "Broken");
      scheduling.awaitEvent(
          "p", "FailedScheduling", prefix + "failed: claim=far, reason=Test, message=\"text\"");
      cluster.advance(Duration.ofSeconds(15));
      assertThat(cluster.get(CLAIMS, "far").items("status", "devices")).isEmpty();

      cluster.advance(Duration.ofMinutes(11));
      scheduling.awaitEvent("p", "FailedScheduling", prefix + "timeout: claim=far");
      assertThat(scheduling.nodeOf("p")).isEmpty();

      setDeviceCondition(cluster, "Attached");
      scheduling.awaitNode("p", "a");
    }
  }

  @Test
  void aPodThatWaitsForItsDeviceIsNotBoundToADeletedNode() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "scheduler")) {
      SchedulingCluster scheduling = withDevices(cluster);
      awaitPodWithUnattachedDevice(cluster, scheduling);

      cluster.delete(SchedulingCluster.NODES, "a", "{}");

      scheduling.awaitEvent(
          "p",
          "FailedScheduling",
          "running PreBind plugin \"DynamicResources\": failed to get node \"a\": node \"a\" not"
              + " found");
      assertThat(scheduling.nodeOf("p")).isEmpty();
    }
  }

  private static void awaitPodWithUnattachedDevice(
      TestCluster cluster, SchedulingCluster scheduling) {
    cluster.create(
        SLICES,
        """
            metadata: {name: fabric}
            spec:
              driver: gpu.example.com
              nodeName: a
              pool: {name: fabric, generation: 1, resourceSliceCount: 1}
              devices:
              - name: far
                attributes: {memory: {int: 1}}
                bindingConditions: [Attached]
                bindingFailureConditions: [Broken]
            """);
    createClaim(cluster, "far", "device.attributes['gpu.example.com'].memory == 1");
    scheduling.createPod("p", "1", claim("far"));
    scheduling.awaitEvent(
        "p", "BindingConditionsPending", "waiting for binding conditions for device on node a");
  }

  private static void setDeviceCondition(TestCluster cluster, String type) {
    cluster.patch(
        CLAIMS,
        "far",
        "status",
        """
            status:
              devices:
              - driver: gpu.example.com
                pool: fabric
                device: far
                conditions:
                - {type: %s, status: "True", reason: Test, message: text,
                   lastTransitionTime: "2026-01-01T00:00:00Z"}
            """
            .formatted(type));
  }

  @Test
  void createsAClaimForAnExtendedResourceAndMovesAClaimThatNoPodUses() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "scheduler")) {
      SchedulingCluster scheduling = withDevices(cluster);
      scheduling.createPod("plain", "1, example.com/gpu: 1}, limits: {example.com/gpu: 1", "");
      cluster.create(
          CLAIMS,
          """
              metadata:
                name: leftover
                annotations: {resource.kubernetes.io/extended-resource-claim: "true"}
                finalizers: [resource.kubernetes.io/delete-protection]
                ownerReferences: [{apiVersion: v1, kind: Pod, name: plain, uid: %s, controller: true}]
              spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}
              """
              .formatted(AnyObject.of(scheduling.pod("plain")).uid()));
      cluster.patch(CLASSES, "gpu", "", "spec: {extendedResourceName: example.com/gpu}");
      scheduling.awaitNode("plain", "b");
      String name =
          scheduling
              .pod("plain")
              .text("status", "extendedResourceClaimStatus", "resourceClaimName")
              .orElseThrow();
      assertThat(cluster.find(CLAIMS, "leftover")).isEmpty();
      assertThat(name).startsWith("plain-extended-resources-");
      assertThat(cluster.get(CLAIMS, name).text("status", "allocation", "allocationTimestamp"))
          .isPresent();

      createClaim(cluster, "moved", "true");
      cluster.patch(
          CLAIMS,
          "moved",
          "status",
          """
              status:
                allocation:
                  devices: {results: [{request: gpu, driver: gpu.example.com, pool: x, device: x}]}
                  nodeSelector:
                    nodeSelectorTerms: [{matchExpressions: [{key: gone, operator: Exists}]}]
              """);
      scheduling.createPod("user", "100m", claim("moved"));
      scheduling.awaitNode("user", "b");
      assertThat(cluster.get(CLAIMS, "moved").objects("status", "allocation", "devices", "results"))
          .singleElement()
          .satisfies(result -> assertThat(result.text("device")).contains("large"));

      cluster.delete(CLASSES, "gpu", "");
      createClaim(cluster, "classless", "true");
      scheduling.createPod("last", "100m", claim("classless"));
      String message =
          "0/2 nodes are available: request gpu: device class gpu does not exist. preemption: 0/2 nodes are available: 2 Preemption is not helpful for"
              + " scheduling.";
      scheduling.awaitMessage("last", message);

      cluster.list(SchedulingCluster.EVENTS).stream()
          .map(object -> AnyObject.of(object).name())
          .forEach(event -> cluster.delete(SchedulingCluster.EVENTS, event, ""));
      cluster.advance(Duration.ofSeconds(310));
      scheduling.awaitEvent("last", "FailedScheduling", message);
    }
  }

  @Test
  void aPodIsLeftAloneUntilItsClaimExists() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "scheduler")) {
      SchedulingCluster scheduling = withDevices(cluster);
      scheduling.createPod("early", "1", claim("late"));
      scheduling.createPod("plain", "100m", "nodeSelector: {kubernetes.io/hostname: a}");
      scheduling.awaitNode("plain", "a");
      assertThat(scheduling.pod("early").items("status", "conditions")).isEmpty();

      createClaim(cluster, "late", "device.attributes['gpu.example.com'].memory == 80");

      scheduling.awaitNode("early", "b");
    }
  }

  @Test
  void aPodThatListsAClaimTwiceIsNeverScheduled() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "scheduler")) {
      SchedulingCluster scheduling = withDevices(cluster);
      createClaim(cluster, "one", "true");
      scheduling.createPod(
          "twice",
          "1",
          "resourceClaims: [{name: a, resourceClaimName: one}, {name: b, resourceClaimName: one}]");
      String prefix = "running PreBind plugin \"DynamicResources\": ";

      scheduling.awaitEvent(
          "twice",
          "FailedScheduling",
          prefix + "claim default/one got allocated elsewhere in the meantime");
      cluster.advance(Duration.ofSeconds(15));

      assertThat(scheduling.pod("twice").objects("status", "conditions").getFirst().text("message"))
          .get(InstanceOfAssertFactories.STRING)
          .startsWith(prefix + "add reservation to claim default/one: ")
          .contains("status.reservedFor[1]: Duplicate value");
      assertThat(scheduling.nodeOf("twice")).isEmpty();
      assertThat(cluster.get(CLAIMS, "one").items("status", "reservedFor")).isEmpty();
      cluster.delete(Pod.TYPE.resource(), "twice", "");
    }
  }

  @Test
  void aSelectorThatFailsKeepsItsPodFromAllNodes() throws Exception {
    try (TestCluster cluster = TestCluster.start(directory, "scheduler")) {
      SchedulingCluster scheduling = withDevices(cluster);
      createClaim(cluster, "one", "device.attributes['gpu.example.com'].healthy");

      scheduling.createPod("first", "1", claim("one"));

      scheduling.awaitMessage(
          "first",
          "running \"DynamicResources\" filter plugin: claim default/one: selector #0 on device"
              + " gpu.example.com/b/small: CEL runtime error: no such key: healthy. consider using CEL"
              + " optional chaining (.? followed by orValue()) or guarding the check with has() for"
              + " optional fields");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "allNodes: true",
        "nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: rack, operator:"
            + " DoesNotExist}]}]}"
      })
  void podsOnSeveralNodesShareADeviceOfTheNetwork(String reach) throws Exception {
    try (TestCluster cluster =
        TestCluster.start(directory, "scheduler", "resourceclaim-controller")) {
      SchedulingCluster scheduling = withDevices(cluster);
      ObjectValue slice =
          cluster.create(
              SLICES,
              """
              metadata: {name: remote}
              spec:
                driver: gpu.example.com
                %s
                pool: {name: remote, generation: 1, resourceSliceCount: 1}
                devices: [{name: huge, attributes: {memory: {int: 800}}}]
              """
                  .formatted(reach));
      createClaim(cluster, "shared", "device.attributes['gpu.example.com'].memory == 800");

      for (String node : List.of("a", "b")) {
        scheduling.createPod(
            "at-" + node,
            "1",
            claim("shared") + "\n  nodeSelector: {kubernetes.io/hostname: " + node + "}");
        scheduling.awaitNode("at-" + node, node);
      }

      assertThat(cluster.get(CLAIMS, "shared").at("status", "allocation", "nodeSelector"))
          .isEqualTo(slice.at("spec", "nodeSelector"));
    }
  }

  /// Creates two nodes, of which one has two devices.
  private static SchedulingCluster withDevices(TestCluster cluster) {
    SchedulingCluster scheduling = new SchedulingCluster(cluster);
    scheduling.createNode("a", "", "");
    scheduling.createNode("b", "", "");
    cluster.create(
        CLASSES,
        """
            metadata: {name: gpu}
            spec: {selectors: [{cel: {expression: 'device.driver == "gpu.example.com"'}}]}
            """);
    cluster.create(
        SLICES,
        """
            metadata: {name: gpus-of-b}
            spec:
              driver: gpu.example.com
              nodeName: b
              pool: {name: b, generation: 1, resourceSliceCount: 1}
              devices:
              - {name: small, attributes: {memory: {int: 8}}}
              - {name: large, attributes: {memory: {int: 80}}}
            """);
    return scheduling;
  }

  private static void createClaim(TestCluster cluster, String name, String expression) {
    cluster.create(
        CLAIMS,
        """
            metadata: {name: %s}
            spec:
              devices:
                requests:
                - name: gpu
                  exactly: {deviceClassName: gpu, selectors: [{cel: {expression: "%s"}}]}
            """
            .formatted(name, expression));
  }

  private static String claim(String name) {
    return "resourceClaims: [{name: gpu, resourceClaimName: " + name + "}]";
  }
}
