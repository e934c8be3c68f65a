package io.binnacle.controllers.certificate;

import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Approves the requests of kubelets for serving certificates that [KubeletServingPolicy] allows.
/// It denies none: the Node's status may be behind, and an administrator may know better.
public final class KubeletServingApprover implements TypedController, RoleOwner {
  /// How often a request is checked for changes in objects other than its Node.
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  private static final Indexer<CertificateSigningRequest> PENDING_REQUESTER =
      new Indexer<>(CertificateSigningRequest.TYPE, KubeletServingApprover::requesterIfPending);

  private final TypedInformer<CertificateSigningRequest> csrs;
  private final TypedInformer.Index<CertificateSigningRequest> pendingByRequester;
  private final KubeletServingPolicy policy;

  public KubeletServingApprover(KubeletServingSettings settings, PluginContext context) {
    this.csrs = TypedInformer.of(context, CertificateSigningRequest.TYPE);
    this.pendingByRequester = csrs.index(PENDING_REQUESTER);
    this.policy =
        new KubeletServingPolicy(
            new AddressOwnerLookup(context, settings.serverAddresses()), settings);
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Stream.of("kubelet-serving-approver-roles.yaml", "allow-list-marker.yaml")
        .flatMap(file -> Manifests.load(KubeletServingApprover.class, file, Map.of()).stream())
        .toList();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        Triggers.self(CertificateSigningRequest.TYPE),
        Triggers.onChange(
            Node.TYPE,
            (before, after) ->
                after.isEmpty()
                        || before.map(HostNames::ofNode).equals(after.map(HostNames::ofNode))
                    ? List.of()
                    : pendingRequestsOf(after.get())));
  }

  private List<ObjectKey> pendingRequestsOf(Node node) {
    return pendingByRequester.get(KubeletServingPolicy.USER_PREFIX + node.name()).stream()
        .map(CertificateSigningRequest::key)
        .toList();
  }

  private static boolean isPending(CertificateSigningRequest csr) {
    return Csrs.signer(csr).equals(Optional.of(Signer.KUBELET_SERVING))
        && !Csrs.isSigned(csr)
        && Stream.of(Csrs.APPROVED, Csrs.DENIED, Csrs.FAILED)
            .noneMatch(condition -> Csrs.hasCondition(csr, condition));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<CertificateSigningRequest> found =
        csrs.get(key).filter(KubeletServingApprover::isPending);
    if (found.isEmpty()) {
      return new Result.Done();
    }
    CertificateSigningRequest csr = found.get();
    Optional<String> objection = policy.objection(csr);
    if (objection.isPresent()) {
      client.recordEvent(
          csr, EventType.WARNING, "NotApproved", "Not approved automatically: " + objection.get());
      return new Result.Again(RETRY_DELAY);
    }
    client.update(
        Csrs.withCondition(
            csr,
            Csrs.APPROVED,
            "AutoApproved",
            "Auto approving kubelet serving certificate for the addresses of its Node."),
        "approval");
    return new Result.Done();
  }

  private static List<String> requesterIfPending(CertificateSigningRequest csr) {
    return isPending(csr) ? List.of(csr.spec().username()) : List.of();
  }
}
