package io.binnacle.cli.undelete;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.ObjectRef;
import io.binnacle.undelete.ObjectRestorer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides which copies can return, by comparing them with the cluster. Confined to one thread.
final class Planner {
  /// Their controllers, or kubelets, create these again.
  private static final Set<String> DERIVED =
      Set.of(
          "Node",
          "Lease.coordination.k8s.io",
          "CSINode.storage.k8s.io",
          "VolumeAttachment.storage.k8s.io",
          "IPAddress.networking.k8s.io",
          "ResourceSlice.resource.k8s.io",
          "CSIStorageCapacity.storage.k8s.io",
          "PodCertificateRequest.certificates.k8s.io");

  private static final String ENDPOINT_SLICE = "EndpointSlice.discovery.k8s.io";

  private final UndeleteClient client;
  private final Kinds kinds;
  private final Plan plan;
  private final List<ObjectRef> targets;
  private final Map<ObjectRef, Optional<ObjectValue>> existing = new HashMap<>();

  Planner(UndeleteClient client, Kinds kinds, Plan plan, List<ObjectRef> targets) {
    this.client = client;
    this.kinds = kinds;
    this.plan = plan;
    this.targets = targets;
  }

  static boolean isNeverRestored(ObjectRef name) {
    return DERIVED.contains(name.kind());
  }

  /// Whether objects of this kind come and go all the time.
  static boolean isRoutine(ObjectRef name) {
    return DERIVED.contains(name.kind())
        || name.is("Pod")
        || name.is(ENDPOINT_SLICE)
        || name.is("Endpoints");
  }

  /// Whether every namespace gets this object from a controller.
  static boolean isOfEveryNamespace(ObjectRef name) {
    return (name.is("ServiceAccount") && name.name().equals("default"))
        || (name.is("ConfigMap") && name.name().equals("kube-root-ca.crt"));
  }

  void leaveOutDerived() {
    for (Copy copy : plan.copies()) {
      if (isDerived(copy)) {
        plan.leaveToControllers(copy);
      } else if (Metadata.isBeingDeleted(copy.object())) {
        plan.drop(copy.name(), Plan.Remark.LEAVES_OUT, "it was already being deleted");
      } else if (copy.name().is("Pod") && !targets.contains(copy.name())) {
        plan.drop(
            copy.name(),
            Plan.Remark.LEAVES_OUT,
            "it has no controller, and would run again; name it to restore it");
      }
    }
  }

  private boolean isDerived(Copy copy) {
    ObjectValue object = copy.object();
    return switch (copy.name().kind()) {
      case "Pod" -> Hold.ownersOf(object).stream().anyMatch(owner -> owner.flag("controller"));
      case ENDPOINT_SLICE ->
          object
              .text("metadata", "labels", "endpointslice.kubernetes.io/managed-by")
              .orElse("")
              .endsWith("-controller.k8s.io");
      case "Endpoints" ->
          plan.find(new ObjectRef("Service", copy.name().namespace(), copy.name().name()))
              .flatMap(service -> service.object().object("spec", "selector"))
              .isPresent();
      default -> DERIVED.contains(copy.name().kind());
    };
  }

  /// Finds the names that are taken, and the objects that an earlier run has restored.
  void compareWithCluster() throws SpiException {
    Deadline deadline = Deadline.after(UndeleteClient.PATIENCE);
    for (Copy copy : plan.copies()) {
      Optional<ObjectValue> current = kinds.get(copy.name());
      while (current.filter(Metadata::isBeingDeleted).isPresent() && !deadline.passed()) {
        UndeleteClient.pause();
        current = kinds.get(copy.name());
      }
      existing.put(copy.name(), current);
      if (current.isEmpty()) {
        continue;
      }
      if (Metadata.isBeingDeleted(current.get())) {
        plan.drop(
            copy.name(), Plan.Remark.CONFLICT, "an object with its name is still being deleted");
      } else if (Metadata.uid(current.get()).equals(copy.uid())) {
        plan.markBack(copy);
      } else {
        boolean isExpected =
            copy.name().is(ObjectRef.NAMESPACE)
                || copy.name().is(ObjectRef.CRD)
                || isOfEveryNamespace(copy.name());
        plan.drop(
            copy.name(),
            isExpected ? Plan.Remark.EXISTS : Plan.Remark.CONFLICT,
            "it was created again, with another UID, and stays as it is");
      }
    }
  }

  /// Has the server validate each object whose kind it serves.
  void validate() throws SpiException {
    for (Copy copy : plan.missing()) {
      if (kinds.isServed(copy.name().kind())) {
        client
            .check(copy.object())
            .flatMap(ObjectRestorer.Result::rejection)
            .ifPresent(reason -> plan.drop(copy.name(), Plan.Remark.CONFLICT, reason));
      }
    }
  }

  /// Drops what would lack its namespace, its CRD or all of its owners.
  void dropUnsupported() throws SpiException {
    for (int size = -1; size != plan.copies().size(); ) {
      List<Copy> copies = plan.copies();
      size = copies.size();
      Set<String> uids = copies.stream().map(Copy::uid).collect(Collectors.toSet());
      Set<String> restoredKinds =
          copies.stream()
              .filter(copy -> copy.name().is(ObjectRef.CRD))
              .map(
                  crd ->
                      crd.object().text("spec", "names", "kind").orElse("")
                          + "."
                          + crd.object().text("spec", "group").orElse(""))
              .collect(Collectors.toSet());
      for (Copy copy : copies) {
        ObjectRef name = copy.name();
        if (!hasNamespace(name)) {
          plan.drop(
              name,
              Plan.Remark.MISSING,
              "its namespace is deleted; also name namespace/" + name.namespace());
        } else if (!kinds.isServed(name.kind()) && !restoredKinds.contains(name.kind())) {
          String crd = kinds.deletedCrdOf(name).orElse("PLURAL.GROUP");
          plan.drop(
              name,
              Plan.Remark.MISSING,
              "the server does not serve its kind; if its CRD is deleted, also name crd/" + crd);
        } else {
          dropIfGarbage(copy, uids);
        }
      }
    }
  }

  private boolean hasNamespace(ObjectRef name) throws SpiException {
    ObjectRef namespace = new ObjectRef(ObjectRef.NAMESPACE, "", name.namespace());
    return name.namespace().isEmpty()
        || plan.find(namespace).isPresent()
        || live(namespace).isPresent();
  }

  private void dropIfGarbage(Copy copy, Set<String> restored) throws SpiException {
    Optional<ObjectRef> lost = Optional.empty();
    for (ObjectValue reference : Hold.ownersOf(copy.object())) {
      String uid = reference.text("uid").orElse("");
      ObjectRef owner =
          new ObjectRef(
              ObjectRef.kindOf(reference),
              copy.name().namespace(),
              reference.text("name").orElse(""));
      // The garbage collector spares an object with an owner of an unknown kind.
      if (restored.contains(uid)
          || !kinds.isKnown(owner.kind())
          || live(owner).map(Metadata::uid).filter(uid::equals).isPresent()) {
        return;
      }
      lost = Optional.of(owner);
    }
    if (lost.filter(owner -> owner.is("Pod") && !targets.contains(copy.name())).isPresent()) {
      plan.leaveToControllers(copy);
    } else if (lost.isPresent()) {
      plan.drop(
          copy.name(),
          targets.contains(copy.name()) ? Plan.Remark.MISSING : Plan.Remark.LEAVES_OUT,
          "its owner %s %s does not return; also name that"
              .formatted(lost.get().plainKind(), lost.get().name()));
    }
  }

  private Optional<ObjectValue> live(ObjectRef name) throws SpiException {
    if (!existing.containsKey(name)) {
      existing.put(name, kinds.get(name));
    }
    return existing
        .getOrDefault(name, Optional.empty())
        .filter(object -> !Metadata.isBeingDeleted(object));
  }
}
