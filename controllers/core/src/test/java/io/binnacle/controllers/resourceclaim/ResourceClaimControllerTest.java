package io.binnacle.controllers.resourceclaim;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceClaimTemplate;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourceClaimControllerTest {
  private static final GroupVersionResource CLAIMS = ResourceClaim.TYPE.resource();
  private static final String FINALIZER = "resource.kubernetes.io/delete-protection";
  private static final String DEVICES =
      "{devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}";

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "resourceclaim-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void createTemplate(String name) {
    cluster.create(
        ResourceClaimTemplate.TYPE.resource(),
        "{metadata: {name: %s}, spec: {metadata: {labels: {a: b}}, spec: %s}}"
            .formatted(name, DEVICES));
  }

  private static ObjectValue createPod(String name, String claimSource, String spec) {
    return cluster.create(
        Pod.TYPE.resource(),
        """
        metadata: {name: %s}
        spec:
          containers: [{name: main, image: none, resources: {claims: [{name: gpu}]}}]
          resourceClaims: [{name: gpu, %s}]
          %s
        """
            .formatted(name, claimSource, spec));
  }

  private static Optional<String> claimNameInStatus(String pod) {
    return PodDeviceClaim.of(Pod.of(cluster.get(Pod.TYPE.resource(), pod))).getFirst().claim();
  }

  /// Allocates devices for a claim and reserves it for a pod, as the scheduler does.
  private static void allocate(String claim, ObjectValue pod) {
    cluster.patch(CLAIMS, claim, "", "metadata: {finalizers: [%s]}".formatted(FINALIZER));
    cluster.patch(
        CLAIMS,
        claim,
        "status",
        """
            status:
              allocation:
                devices: {results: [{request: gpu, driver: example.com, pool: a, device: "0"}]}
              reservedFor: [{resource: pods, name: %s, uid: %s}]
            """
            .formatted(AnyObject.of(pod).name(), AnyObject.of(pod).uid()));
  }

  @Test
  void createsClaimsFromTemplatesAndDeletesThemWhenThePodHasEnded() {
    createTemplate("one-gpu");
    ObjectValue pod = createPod("train", "resourceClaimTemplateName: one-gpu", "");
    eventually("the status names the claim", () -> claimNameInStatus("train").isPresent());
    String name = claimNameInStatus("train").orElseThrow();
    assertThat(name).matches("train-gpu-[a-z0-9]{5}");
    ObjectValue claim = cluster.get(CLAIMS, name);
    assertThat(AnyObject.of(claim).isControlledBy(Pod.of(pod))).isTrue();
    assertThat(AnyObject.of(claim).labels().json().text("a")).contains("b");
    assertThat(GeneratedClaim.entryOf(ResourceClaim.of(claim))).contains("gpu");
    assertThat(claim.objects("metadata", "ownerReferences").getFirst().names())
        .doesNotContain("blockOwnerDeletion");
    assertThat(cluster.get(Pod.TYPE.resource(), "train").objects("metadata", "managedFields"))
        .filteredOn(
            entry -> entry.at("fieldsV1", "f:status", "f:resourceClaimStatuses").isPresent())
        .singleElement()
        .satisfies(entry -> assertThat(entry.text("operation")).contains("Apply"))
        .satisfies(entry -> assertThat(entry.text("manager")).contains("ResourceClaimController"));

    allocate(name, pod);
    cluster.remains("the claim is kept", () -> cluster.find(CLAIMS, name).isPresent());
    cluster.patch(Pod.TYPE.resource(), "train", "status", "status: {phase: Succeeded}");
    eventually("the claim is deleted", () -> cluster.find(CLAIMS, name).isEmpty());
    cluster.remains(
        "no other is created",
        () ->
            cluster.list(CLAIMS).stream()
                .noneMatch(found -> AnyObject.of(found).isControlledBy(Pod.of(pod))));
  }

  /// kube-controller-manager reserves the claim for that pod again and again.
  @Test
  void aPodThatHasEndedLeavesAClaimThatAnotherStillUses() {
    cluster.create(CLAIMS, "{metadata: {name: both}, spec: %s}".formatted(DEVICES));
    createPod("brief", "resourceClaimName: both", "nodeName: a");
    allocate("both", createPod("lasting", "resourceClaimName: both", "nodeName: a"));
    assertThat(ResourceClaim.of(cluster.get(CLAIMS, "both")).status().reservedFor()).hasSize(2);

    cluster.patch(Pod.TYPE.resource(), "brief", "status", "status: {phase: Succeeded}");

    ObjectValue claim = cluster.get(CLAIMS, "both");
    assertThat(ResourceClaim.of(claim).status().reservedFor())
        .singleElement()
        .matches(user -> user.name().equals("lasting"));
    cluster.remains("the claim is unchanged", () -> cluster.get(CLAIMS, "both").equals(claim));
  }

  @Test
  void waitsForTheTemplate() {
    createPod("early", "resourceClaimTemplateName: late", "");
    eventually(
        "an Event says what is missing",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .anyMatch(
                    event ->
                        event
                            .text("message")
                            .equals(
                                Optional.of(
                                    "PodResourceClaim gpu: resource claim template \"late\":"
                                        + " resourceclaimtemplate.resource.k8s.io \"late\" not"
                                        + " found"))));
    createTemplate("late");
    eventually("the claim exists", () -> claimNameInStatus("early").isPresent());
  }

  @Test
  void waitsForThePodGroup(@TempDir Path otherDirectory) throws Exception {
    KubernetesFeatures features =
        KubernetesSelection.of(
                Optional.empty(),
                List.of("GenericWorkload=true"),
                List.of("scheduling.k8s.io/v1beta1=true"))
            .resolve(KubernetesRelease.of("1.37"), _ -> {});
    try (TestCluster grouped =
        TestCluster.start(otherDirectory, features, "resourceclaim-controller")) {
      grouped.create(
          ResourceClaimTemplate.TYPE.resource(),
          "{metadata: {name: gpu}, spec: {spec: %s}}".formatted(DEVICES));
      grouped.create(
          Pod.TYPE.resource(),
          """
              metadata: {name: member}
              spec:
                containers: [{name: main, image: none}]
                resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]
                schedulingGroup: {podGroupName: late}
              """);
      cluster.remains("there is no claim", () -> grouped.list(CLAIMS).isEmpty());

      grouped.create(
          PodGroup.TYPE.resource(),
          "{metadata: {name: late}, spec: {schedulingPolicy: {gang: {minCount: 1}}}}");
      eventually("the claim exists", () -> grouped.list(CLAIMS).size() == 1);
    }
  }

  @Test
  void freesTheDevicesOfDeletedPods() {
    cluster.create(CLAIMS, "{metadata: {name: shared}, spec: %s}".formatted(DEVICES));
    ObjectValue pod = createPod("user", "resourceClaimName: shared", "");
    allocate("shared", pod);
    cluster.remains(
        "the reservation is kept",
        () -> !cluster.get(CLAIMS, "shared").items("status", "reservedFor").isEmpty());
    cluster.delete(Pod.TYPE.resource(), "user", "gracePeriodSeconds: 0");
    eventually(
        "the claim has no devices",
        () -> {
          ObjectValue claim = cluster.get(CLAIMS, "shared");
          return claim.items("status", "reservedFor").isEmpty()
              && claim.at("status", "allocation").isEmpty()
              && !AnyObject.of(claim).hasFinalizer(FINALIZER);
        });
  }

  @Test
  void reservesClaimsOfPodsThatWereNotScheduled() {
    cluster.create(CLAIMS, "{metadata: {name: direct}, spec: %s}".formatted(DEVICES));
    ObjectValue first = createPod("first", "resourceClaimName: direct", "nodeName: one");
    allocate("direct", first);
    ObjectValue second = createPod("second", "resourceClaimName: direct", "nodeName: one");
    eventually(
        "both have the claim",
        () ->
            cluster.get(CLAIMS, "direct").objects("status", "reservedFor").stream()
                .map(consumer -> consumer.text("uid").orElse(""))
                .toList()
                .equals(List.of(AnyObject.of(first).uid(), AnyObject.of(second).uid())));
  }

  @Test
  void shortensBothPartsOfLongNames() {
    assertThat(GeneratedClaim.namePrefix("web", "gpu")).isEqualTo("web-gpu-");
    assertThat(GeneratedClaim.namePrefix("p".repeat(90), "c".repeat(28)))
        .isEqualTo("p".repeat(42) + "-" + "c".repeat(13));
  }

  @Test
  void recordsAnExistingClaimWithoutItsTemplate() {
    ObjectValue pod = createPod("resumed", "resourceClaimTemplateName: deleted", "");
    cluster.create(
        CLAIMS,
        """
            metadata:
              name: resumed-gpu
              annotations: {resource.kubernetes.io/pod-claim-name: gpu}
              ownerReferences: [{apiVersion: v1, kind: Pod, name: resumed, uid: %s, controller: true}]
            spec: %s
            """
            .formatted(AnyObject.of(pod).uid(), DEVICES));
    cluster.patch(Pod.TYPE.resource(), "resumed", "", "metadata: {labels: {retry: now}}");
    eventually(
        "the status names the claim",
        () -> claimNameInStatus("resumed").equals(Optional.of("resumed-gpu")));
  }
}
