package io.binnacle.controllers.tainteviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceSlice;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each test has a pool of its own, with the name of its rule.
class DeviceTaintRulesTest {
  private static final GroupVersionResource RULES = DeviceTaintRule.TYPE.resource();
  private static final GroupVersionResource CLAIMS = ResourceClaim.TYPE.resource();
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final Duration STATUS_PERIOD = Duration.ofSeconds(11);

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory, KubernetesRelease.of("1.38").defaults(), "device-taint-eviction-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /// Creates a pod, and a claim of the same name that it owns and that has a device.
  private static void createUser(String name, String podSpec, String pool, String tolerations) {
    String uid =
        Pod.of(
                cluster.create(
                    PODS,
                    """
                    metadata: {name: %s}
                    spec:
                      nodeName: node
                      containers:
                      - name: main
                        image: none
                        resources: {requests: {example.com/gpu: 1}, limits: {example.com/gpu: 1}}
                      %s
                    """
                        .formatted(name, podSpec)))
            .uid();
    cluster.create(
        CLAIMS,
        """
            metadata:
              name: %1$s
              ownerReferences: [{apiVersion: v1, kind: Pod, name: %1$s, uid: %2$s, controller: true}]
            spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}
            """
            .formatted(name, uid));
    cluster.patch(
        CLAIMS,
        name,
        "status",
        """
            status:
              allocation:
                devices:
                  results: [{request: gpu, driver: d, pool: %1$s, device: %2$s, tolerations: [%3$s]}]
              reservedFor: [{resource: pods, name: %2$s, uid: %4$s}]
            """
            .formatted(pool, name, tolerations, uid));
  }

  private static void createUser(String name, String pool, String tolerations) {
    String claims = "resourceClaims: [{name: gpu, resourceClaimName: %s}]".formatted(name);
    createUser(name, claims, pool, tolerations);
  }

  private static void createRule(String pool, String effect) {
    cluster.create(
        RULES,
        """
            metadata: {name: %1$s}
            spec: {deviceSelector: {pool: %1$s}, taint: {key: broken, effect: %2$s}}
            """
            .formatted(pool, effect));
  }

  private static boolean isDeleted(String pod) {
    return Pod.of(cluster.get(PODS, pod)).isBeingDeleted();
  }

  private static String progress(String rule) {
    Condition condition =
        Conditions.find(DeviceTaintRule.of(cluster.get(RULES, rule)), "EvictionInProgress")
            .orElseThrow();
    return condition.status() + " " + condition.reason() + ": " + condition.message();
  }

  @Test
  void aRulePreviewsItsEvictionsAndThenReportsTheirProgress() {
    cluster.create(
        ResourceSlice.TYPE.resource(),
        """
            metadata: {name: gpus}
            spec:
              driver: d
              nodeName: node
              pool: {name: gpus, generation: 1, resourceSliceCount: 1}
              devices: [{name: now}, {name: later}, {name: never}, {name: free}]
            """);
    createUser("now", "gpus", "");
    createUser("later", "gpus", "{operator: Exists, effect: NoExecute, tolerationSeconds: 3600}");
    createUser("never", "gpus", "{operator: Exists, effect: NoExecute}");
    createRule("gpus", "None");
    assertThat(progress("gpus"))
        .startsWith(
            "False NoEffect: 4 published devices selected. 3 allocated devices selected. 2 pods"
                + " would be evicted in 1 namespace if the effect was NoExecute.");
    cluster.advance(Duration.ofHours(2));
    assertThat(isDeleted("now")).isFalse();

    cluster.patch(RULES, "gpus", "", "spec: {taint: {effect: NoExecute}}");
    cluster.advance(STATUS_PERIOD);
    assertThat(isDeleted("now")).isTrue();
    assertThat(isDeleted("later")).as("the toleration begins with the new effect").isFalse();
    assertThat(progress("gpus"))
        .isEqualTo(
            "True PodsPendingEviction: 1 pod needs to be evicted in 1 namespace. 1 pod evicted"
                + " since starting the controller.");

    cluster.advance(Duration.ofHours(1));
    assertThat(isDeleted("later")).isTrue();
    assertThat(isDeleted("never")).isFalse();
    assertThat(progress("gpus"))
        .isEqualTo("False Completed: 2 pods evicted since starting the controller.");
    // The restart after each test would reset the count, and thereby change the rule.
    cluster.delete(RULES, "gpus", "");
  }

  @Test
  void theDisruptionConditionHasNoObservedGeneration() {
    createUser("evicted", "hot", "");
    createRule("hot", "NoExecute");

    assertThat(cluster.get(PODS, "evicted").objects("status", "conditions"))
        .filteredOn(condition -> condition.hasTextAt("DeletionByDeviceTaintManager", "reason"))
        .singleElement()
        .matches(condition -> condition.integer("observedGeneration").isEmpty());
    cluster.delete(RULES, "hot", "");
  }

  @Test
  void aRuleKeepsCountingAPodThatAUserDeletes() {
    createUser("early", "left", "{operator: Exists, effect: NoExecute, tolerationSeconds: 3600}");
    createRule("left", "NoExecute");
    cluster.advance(STATUS_PERIOD);
    cluster.delete(PODS, "early", "gracePeriodSeconds: 0");
    cluster.advance(STATUS_PERIOD);

    assertThat(progress("left")).startsWith("True PodsPendingEviction: 1 pod needs");
    assertThat(cluster.get(RULES, "left").objects("metadata", "managedFields"))
        .anyMatch(entry -> entry.hasTextAt("device-taint-eviction-controller", "manager"));
    cluster.delete(RULES, "left", "");
  }

  @Test
  void deletingARuleCancelsItsEvictions() {
    createUser("spared", "brief", "{operator: Exists, effect: NoExecute, tolerationSeconds: 3600}");
    createRule("brief", "NoExecute");
    cluster.delete(RULES, "brief", "");
    cluster.advance(Duration.ofHours(2));
    assertThat(isDeleted("spared")).isFalse();
  }

  @Test
  void aRuleEvictsTheUsersOfExtendedResources() {
    createRule("extended", "NoExecute");
    assertThat(progress("extended")).isEqualTo("False NotStarted: ");
    createUser("implicit", "", "extended", "");
    assertThat(isDeleted("implicit")).isFalse();
    cluster.patch(
        PODS,
        "implicit",
        "status",
        """
            status:
              extendedResourceClaimStatus:
                resourceClaimName: implicit
                requestMappings: [{containerName: main, resourceName: example.com/gpu, requestName: gpu}]
            """);
    assertThat(isDeleted("implicit")).isTrue();
    cluster.delete(RULES, "extended", "");
  }

  @Test
  void aRuleThatOnlyPreventsSchedulingEvictsNothing() {
    createUser("running", "closed", "");
    createRule("closed", "NoSchedule");
    assertThat(isDeleted("running")).isFalse();
    assertThat(progress("closed"))
        .isEqualTo("False OtherEffect: Eviction only happens for the NoExecute effect.");
  }

  @Test
  void aTolerationWithoutAnEffectPreventsEviction() {
    createUser("tolerant", "any-effect", "{operator: Exists}");
    createUser("intolerant", "any-effect", "");

    createRule("any-effect", "NoExecute");
    cluster.advance(STATUS_PERIOD);

    assertThat(isDeleted("intolerant")).isTrue();
    assertThat(isDeleted("tolerant")).isFalse();
  }
}
