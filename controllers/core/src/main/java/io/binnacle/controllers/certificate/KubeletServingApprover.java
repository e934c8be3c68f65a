package io.binnacle.controllers.certificate;

import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Node;
import java.time.Duration;
import java.time.InstantSource;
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
  private final TypedInformer<ConfigMap> configMaps;
  private final TypedInformer<Node> nodes;
  private final KubeletServingPolicy policy;
  private final PinMigration migration;
  private final InstantSource clock;

  public KubeletServingApprover(KubeletServingSettings settings, PluginContext context) {
    this.csrs = TypedInformer.of(context, CertificateSigningRequest.TYPE);
    this.pendingByRequester = csrs.index(PENDING_REQUESTER);
    this.configMaps = TypedInformer.of(context, ConfigMap.TYPE);
    this.nodes = TypedInformer.of(context, Node.TYPE);
    AddressOwnerLookup owners = new AddressOwnerLookup(context, settings.serverAddresses());
    this.policy = new KubeletServingPolicy(owners, settings);
    this.clock = context.clock();
    this.migration = new PinMigration(owners, settings);
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Manifests.load(
        KubeletServingApprover.class, "kubelet-serving-approver-roles.yaml", Map.of());
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(CertificateSigningRequest.TYPE),
        Triggers.onChange(
            Node.TYPE,
            (before, after) ->
                after.isEmpty()
                        || before.map(HostNames::ofNode).equals(after.map(HostNames::ofNode))
                    ? List.of()
                    : pendingRequestsOf(after.get().name())),
        Triggers.onChange(
            Node.TYPE,
            (before, after) ->
                before.filter(PinnedHosts::awaitsCloud).isPresent()
                    ? after.map(node -> List.of(PinnedHosts.key(node.name()))).orElse(List.of())
                    : List.of()),
        Triggers.of(ConfigMap.TYPE, this::affectedBy));
  }

  private List<ObjectKey> affectedBy(ConfigMap configMap) {
    if (configMap.key().equals(PinMigration.MARKER)) {
      return Stream.concat(
              Stream.of(configMap.key()), csrs.list().stream().map(CertificateSigningRequest::key))
          .toList();
    }
    return PinnedHosts.of(configMap)
        .map(
            pinned ->
                Stream.concat(Stream.of(configMap.key()), pendingRequestsOf(pinned.node()).stream())
                    .toList())
        .orElse(List.of());
  }

  private List<ObjectKey> pendingRequestsOf(String node) {
    return pendingByRequester.get(KubeletServingPolicy.USER_PREFIX + node).stream()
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
    Optional<ConfigMap> marker = configMaps.get(PinMigration.MARKER);
    if (marker.isPresent()) {
      // Requests wait for the marker's deletion.
      if (key.equals(PinMigration.MARKER)) {
        migration.run(marker.get(), nodes.list(), client);
      }
      return new Result.Done();
    }
    Optional<ConfigMap> pinned = configMaps.get(key);
    if (pinned.isPresent()) {
      limitGrowth(pinned.get(), client);
      return new Result.Done();
    }
    Optional<CertificateSigningRequest> found =
        csrs.get(key).filter(KubeletServingApprover::isPending);
    if (found.isEmpty()) {
      return new Result.Done();
    }
    CertificateSigningRequest csr = found.get();
    return switch (policy.decide(csr)) {
      case KubeletServingPolicy.Objection(String reason) -> {
        client.recordEvent(
            csr, EventType.WARNING, "NotApproved", "Not approved automatically: " + reason);
        yield new Result.Again(RETRY_DELAY);
      }
      case KubeletServingPolicy.Approval(Optional<ConfigMap> pin) -> approve(csr, pin, client);
      case KubeletServingPolicy.Growth(String node, List<String> hosts) -> {
        Optional<ConfigMap> pin = configMaps.get(PinnedHosts.key(node));
        if (pin.isEmpty()) {
          yield new Result.Again(RETRY_DELAY);
        }
        client.update(PinnedHosts.withAdded(pin.get(), hosts));
        yield approve(csr, Optional.empty(), client);
      }
    };
  }

  private void limitGrowth(ConfigMap pin, TypedClient client) throws SpiException {
    Optional<Node> node =
        PinnedHosts.of(pin)
            .filter(PinnedHosts::hasNoDeadline)
            .flatMap(hosts -> nodes.get(new ObjectKey("", hosts.node())));
    if (node.isPresent() && !PinnedHosts.awaitsCloud(node.get())) {
      client.update(PinnedHosts.withDeadline(pin, clock.instant()));
    }
  }

  /// Of two first requests of a Node, only one can create the ConfigMap. The other one is retried.
  private static Result approve(
      CertificateSigningRequest csr, Optional<ConfigMap> pin, TypedClient client)
      throws SpiException {
    if (pin.isPresent()) {
      client.create(pin.get());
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
