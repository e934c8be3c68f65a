package io.binnacle.admission.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.FakeObjects;
import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.views.certificates.v1.PodCertificateRequest;
import io.binnacle.views.client.TypedReader;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a server with the default feature gates cannot show. The access tables of the server tests
/// have the other rules.
class NodeRestrictionTest {
  private static final KubernetesRelease LATER = KubernetesRelease.of("1.37");

  private static String refusal(KubernetesFeatures features, AdmissionRequest request)
      throws SpiException {
    NodeRestriction plugin =
        new NodeRestriction(
            new TypedReader(new FakeObjects()), _ -> Decision.noOpinion(), features);
    return plugin.validate(ofNode(request)) instanceof Verdict.Denied denied
        ? denied.status().message()
        : "";
  }

  private static AdmissionRequest ofNode(AdmissionRequest request) {
    return new AdmissionRequest(
        request.operation(),
        request.kind(),
        request.resource(),
        request.subresource(),
        request.key(),
        UserInfo.of("system:node:n1", "system:nodes"),
        request.object(),
        request.oldObject(),
        request.options(),
        request.dryRun());
  }

  @Test
  void aNodeGetsNoCertificatesWhileTheGateIsDisabled() throws SpiException {
    KubernetesFeatures features = LATER.features(Map.of("PodCertificateRequest", false));
    AdmissionRequest request =
        Requests.create(PodCertificateRequest.TYPE.resource(), Requests.named("x"));

    assertThat(refusal(features, request))
        .endsWith("PodCertificateRequest feature gate is disabled");
  }

  @Test
  void aNodeCannotChangeTheAllocatableClaimsOfAnImportedPod() throws SpiException {
    String pod =
        "{metadata: {name: x}, spec: {nodeName: n1},"
            + " status: {nodeAllocatableResourceClaimStatuses: [{resourceClaimName: %s}]}}";
    AdmissionRequest request =
        Requests.at(
            "status",
            Requests.update(
                GroupVersionResource.core("pods"),
                Notation.object(pod.formatted("other")),
                Notation.object(pod.formatted("own"))));

    assertThat(refusal(LATER.defaults(), request))
        .endsWith("cannot update node allocatable resource claim statuses");
    assertThat(refusal(KubernetesRelease.of("1.36").defaults(), request)).isEmpty();
  }

  /// The server drops the field between the two phases, since its gate is disabled.
  @Test
  void aNodeThatAddsAllocatableClaimsIsDeniedInTheMutatingPhase() throws SpiException {
    NodeRestriction plugin =
        new NodeRestriction(
            new TypedReader(new FakeObjects()), _ -> Decision.noOpinion(), LATER.defaults());
    String pod = "{metadata: {name: x}, spec: {nodeName: n1}, status: {%s}}";
    AdmissionRequest update =
        Requests.update(
            GroupVersionResource.core("pods"),
            Notation.object(
                pod.formatted("nodeAllocatableResourceClaimStatuses: [{resourceClaimName: a}]")),
            Notation.object(pod.formatted("")));

    assertThat(plugin.mutate(ofNode(Requests.at("status", update))))
        .isInstanceOfSatisfying(
            Mutation.Denied.class,
            denied ->
                assertThat(denied.status().message())
                    .endsWith("cannot update node allocatable resource claim statuses"));
  }

  @Test
  void aNodeCannotChangeTheStatusOfItsCsiNode() throws SpiException {
    GroupVersionResource csiNodes = new GroupVersionResource("storage.k8s.io", "v1", "csinodes");
    AdmissionRequest update = Requests.update(csiNodes, Requests.named("n1"), Requests.named("n1"));

    assertThat(refusal(LATER.defaults(), update)).isEmpty();
    assertThat(refusal(LATER.defaults(), Requests.at("status", update)))
        .endsWith("CSIVolumeHealth feature gate is disabled");
  }

  @ParameterizedTest
  @CsvSource({"1.37, true, false", "1.38, false, false", "1.38, true, true"})
  void aPermissionForAnAudienceOutweighsAMissingVolumeSince138(
      String version, boolean isPermitted, boolean getsToken) throws SpiException {
    FakeObjects objects =
        new FakeObjects()
            .put(
                GroupVersionResource.core("pods"),
                "{metadata: {name: p, namespace: ns, uid: u}, spec: {nodeName: n1, volumes: [{name: v, csi: {driver: gone}}]}}");
    NodeRestriction plugin =
        new NodeRestriction(
            new TypedReader(objects),
            _ -> isPermitted ? new Decision.Allow("") : Decision.noOpinion(),
            KubernetesRelease.of(version).defaults());
    AdmissionRequest token =
        Requests.create(
            GroupVersionResource.core("serviceaccounts"),
            Notation.object(
                "{metadata: {name: a, namespace: ns}, spec: {audiences: [vault], boundObjectRef: {apiVersion: v1, kind: Pod, name: p, uid: u}}}"));

    assertThat(plugin.mutate(ofNode(Requests.at("token", token))))
        .isInstanceOf(getsToken ? Mutation.Unchanged.class : Mutation.Denied.class);
  }
}
