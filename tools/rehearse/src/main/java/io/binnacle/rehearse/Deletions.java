package io.binnacle.rehearse;

import io.binnacle.explore.state.ObjectName;
import io.binnacle.explore.state.ObjectWrite;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds what a change has deleted. Deleting what the command names is no harm, and neither is
/// losing what Kubernetes derives from other objects.
final class Deletions {
  private static final Set<String> DERIVED_KINDS =
      Set.of(
          "ControllerRevision.apps",
          "Endpoints",
          "EndpointSlice.discovery.k8s.io",
          "VolumeAttachment.storage.k8s.io",
          "CSINode.storage.k8s.io",
          "CSIStorageCapacity.storage.k8s.io",
          "ResourceSlice.resource.k8s.io",
          "APIService.apiregistration.k8s.io");

  private static final Set<String> BUILT_IN_OWNERS =
      Set.of("Pod", "Deployment.apps", "CronJob.batch");

  private final Outcome outcome;
  private final Map<ObjectName, ObjectValue> deleted;
  private final Set<ObjectName> named;

  Deletions(Outcome outcome) {
    this.outcome = outcome;
    this.deleted = outcome.deleted();
    this.named =
        outcome.commandWrites().stream()
            .filter(write -> write.action() == ObjectWrite.Action.DELETE)
            .map(write -> Names.plain(write.object()))
            .collect(Collectors.toSet());
  }

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    deleted.forEach(
        (name, original) -> {
          if (name.qualifiedKind().equals("Pod")) {
            return;
          }
          if (named.contains(name)) {
            findings.add(Finding.note(Finding.Effect.DELETED, name, "by the command"));
          } else if (!isDerived(name, original)) {
            findings.add(Finding.harm(Finding.Effect.DELETED, name, causeOf(name, original)));
          }
        });
    findings.addAll(ofPodsWithoutController());
    findings.addAll(ofReleasedVolumes());
    return findings;
  }

  private boolean isDerived(ObjectName name, ObjectValue original) {
    return DERIVED_KINDS.contains(name.qualifiedKind())
        || Names.controllerOf(original)
            .filter(owner -> BUILT_IN_OWNERS.contains(owner.qualifiedKind()))
            .isPresent()
        || (name.qualifiedKind().equals("ServiceAccount") && name.name().equals("default"))
        || (name.qualifiedKind().equals("ConfigMap") && name.name().equals("kube-root-ca.crt"))
        || (name.qualifiedKind().equals("PersistentVolume")
            && !hasLostClaim(PersistentVolume.of(original)));
  }

  private String causeOf(ObjectName name, ObjectValue original) {
    if (name.qualifiedKind().equals("PersistentVolume")) {
      return lossOfData(PersistentVolume.of(original));
    }
    ObjectName namespace = Names.of("", "Namespace", "", name.namespace());
    if (deleted.containsKey(namespace)) {
      return "with " + namespace;
    }
    return original.objects("metadata", "ownerReferences").stream()
        .findFirst()
        .map(owner -> "with its owner " + Names.ofOwner(owner, ""))
        .orElse(outcome.isCustom(name) ? "with its CRD" : "by a controller");
  }

  private List<Finding> ofPodsWithoutController() {
    List<Finding> findings = new ArrayList<>();
    outcome
        .before()
        .workloads()
        .forEach(
            (name, pod) -> {
              if (name.kind().equals("Pod") && !isLeft(name)) {
                Optional<Disruptions.Loss> loss =
                    outcome.disruptions().of(name).losses().keySet().stream().findFirst();
                if (loss.map(each -> each == Disruptions.Loss.NAMED).orElse(named.contains(name))) {
                  findings.add(Finding.note(Finding.Effect.DELETED, name, "by the command"));
                } else if (loss.isPresent()) {
                  String cause = loss.get().isImposed() ? loss.get().phrase : causeOf(name, pod);
                  findings.add(
                      Finding.harm(
                          Finding.Effect.DELETED, name, cause + "; no controller replaces it"));
                }
              }
            });
    return findings;
  }

  private boolean isLeft(ObjectName pod) {
    ObjectKey key = new ObjectKey(pod.namespace(), pod.name());
    return outcome
        .copy()
        .get(Pod.TYPE.resource(), key)
        .filter(found -> !Metadata.isBeingDeleted(found))
        .isPresent();
  }

  /// The provisioner, which the copy lacks, would delete these.
  private List<Finding> ofReleasedVolumes() {
    return outcome.copy().list(PersistentVolume.TYPE).stream()
        .filter(volume -> volume.spec().persistentVolumeReclaimPolicy().equals("Delete"))
        .filter(volume -> !volume.status().phase().equals("Bound") && hasLostClaim(volume))
        .filter(volume -> !deleted.containsKey(Names.of(volume.json())))
        .map(
            volume ->
                Finding.harm(Finding.Effect.DELETED, Names.of(volume.json()), lossOfData(volume)))
        .toList();
  }

  /// Whether the change has deleted a volume's claim, unless that was meant to go with its Pod.
  private boolean hasLostClaim(PersistentVolume volume) {
    ObjectName claim = claimOf(volume);
    ObjectValue original = deleted.get(claim);
    return original != null && !isDerived(claim, original);
  }

  private static ObjectName claimOf(PersistentVolume volume) {
    var claim = volume.spec().claimRef();
    return Names.of("", "PersistentVolumeClaim", claim.namespace(), claim.name());
  }

  private static String lossOfData(PersistentVolume volume) {
    return "with the data of %s, because its reclaim policy is Delete".formatted(claimOf(volume));
  }
}
