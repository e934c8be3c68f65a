package io.binnacle.controllers.certificate;

import io.binnacle.controllers.manifest.Manifests;
import io.binnacle.controllers.manifest.RoleOwner;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Approves the requests of kubelets for serving certificates that [KubeletServingPolicy] allows.
/// It denies none: the Node's status may be behind, and an administrator may know better.
public final class KubeletServingApprover implements Controller, RoleOwner {
  /// How often a request is checked for changes in objects other than its Node.
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  private static final Function<ObjectValue, List<String>> PENDING_REQUESTER =
      KubeletServingApprover::requesterIfPending;

  private final Informer requests;
  private final Informer.Index pendingByRequester;
  private final KubeletServingPolicy policy;

  public KubeletServingApprover(KubeletServingSettings settings, PluginContext context) {
    this.requests = context.informer(Csrs.RESOURCE);
    this.pendingByRequester = requests.index(PENDING_REQUESTER);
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
        ChangeTrigger.of(Trigger.self(Csrs.RESOURCE)),
        new ChangeTrigger(
            Nodes.RESOURCE,
            (before, after) ->
                after.isEmpty()
                        || before.map(HostNames::ofNode).equals(after.map(HostNames::ofNode))
                    ? List.of()
                    : pendingRequestsOf(after.get())));
  }

  private List<ObjectKey> pendingRequestsOf(ObjectValue node) {
    return pendingByRequester.get(KubeletServingPolicy.USER_PREFIX + ObjectMeta.name(node)).stream()
        .map(ObjectMeta::key)
        .toList();
  }

  private static boolean isPending(ObjectValue request) {
    return Csrs.signer(request).equals(Optional.of(Signer.KUBELET_SERVING))
        && !Csrs.isSigned(request)
        && Stream.of(Csrs.APPROVED, Csrs.DENIED, Csrs.FAILED)
            .noneMatch(condition -> Csrs.hasCondition(request, condition));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found = requests.get(key).filter(KubeletServingApprover::isPending);
    if (found.isEmpty()) {
      return new Result.Done();
    }
    ObjectValue request = found.get();
    Optional<String> objection = policy.objection(request);
    if (objection.isPresent()) {
      client.recordEvent(
          ObjectMeta.withType(
              request,
              new GroupVersionKind("certificates.k8s.io", "v1", "CertificateSigningRequest")),
          EventType.WARNING,
          "NotApproved",
          "Not approved automatically: " + objection.get());
      return new Result.Again(RETRY_DELAY);
    }
    var _ =
        client.update(
            Csrs.RESOURCE,
            "approval",
            Csrs.withCondition(
                request,
                Csrs.APPROVED,
                "AutoApproved",
                "Auto approving kubelet serving certificate for the addresses of its Node."));
    return new Result.Done();
  }

  private static List<String> requesterIfPending(ObjectValue request) {
    return isPending(request) ? request.text("spec", "username").stream().toList() : List.of();
  }
}
