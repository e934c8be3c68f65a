package io.binnacle.dashboard.problems;

import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.health.Symptom;
import io.binnacle.dashboard.health.Symptom.Role;
import io.binnacle.dashboard.objects.ObjectSummary;
import io.binnacle.memory.RequestMemory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Groups symptoms into problems: one for each top owner and cause. A symptom that those of
/// dependents explain, such as a Deployment's `0/3 ready`, only raises their level.
final class Causes {
  private static final int BYTES_PER_SYMPTOM = 256;
  private static final int BYTES_PER_PROBLEM = 400;

  private final Inventory inventory;
  private final Instant now;
  private final Symptoms symptoms;

  /// The symptoms that are past their quiet time, or may be explained by an Event.
  private final List<Sighting> sightings = new ArrayList<>();

  // The UIDs of objects that have a dependent with a problem, or with one that is changing.
  private final Set<String> withFailingDependents = new HashSet<>();
  private final Set<String> withChangingDependents = new HashSet<>();

  /// The worst level of each object and its dependents, by UID.
  private final Map<String, Health.Level> levels = new HashMap<>();

  /// By the ID of their problem.
  private final Map<String, List<Sighting>> groups = new LinkedHashMap<>();

  /// By the UID of the Pod that waits for it.
  private final Map<String, Symptoms.Blocker> blockers = new HashMap<>();

  /// The UIDs of the PVCs that are part of the problem of a Pod.
  private final Set<String> blockingClaims = new HashSet<>();

  private int startingPods;

  /// @param owners from the nearest to the top
  private record Sighting(ObjectSummary object, Symptom symptom, List<ObjectSummary> owners) {
    ObjectSummary top() {
      return owners.isEmpty() ? object : owners.getLast();
    }

    boolean isPod() {
      return object.resourceName().equals(Inventory.PODS);
    }
  }

  /// @param isExamined the other objects only complete the symptoms of these
  Causes(Inventory inventory, Predicate<ObjectSummary> isExamined, Instant now) {
    this.inventory = inventory;
    this.now = now;
    this.symptoms = new Symptoms(inventory, now);
    for (List<ObjectSummary> objects : inventory.byResource().values()) {
      for (ObjectSummary object : objects) {
        if (isExamined.test(object)) {
          symptoms.of(object).ifPresent(symptom -> notice(object, symptom));
        }
      }
    }
    for (Sighting sighting : sightings) {
      group(sighting);
    }
  }

  List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    groups.forEach((id, group) -> problems.add(problem(id, group)));
    return problems;
  }

  /// Returns the worst level of the problems that the object or its dependents have.
  Optional<Health.Level> levelOf(ObjectSummary object) {
    return Optional.ofNullable(levels.get(object.uid()));
  }

  /// Returns how many Pods are not ready, but are not late either.
  int startingPods() {
    return startingPods;
  }

  private void notice(ObjectSummary object, Symptom symptom) {
    RequestMemory.current().reserve(BYTES_PER_SYMPTOM);
    Sighting sighting = new Sighting(object, symptom, ownersOf(object));
    boolean isQuiet = symptom.isQuiet(now);
    if (symptom.role() != Role.ASIDE && !isCountOfReplicaSet(sighting)) {
      Set<String> explained = isQuiet ? withChangingDependents : withFailingDependents;
      sighting.owners().forEach(owner -> explained.add(owner.uid()));
    }
    if (isQuiet && symptom.role() == Role.WAIT && sighting.isPod()) {
      startingPods++;
    }
    if ((!isQuiet || symptom.role() == Role.SHORTFALL) && !isCountOfReplicaSet(sighting)) {
      sightings.add(sighting);
      symptoms
          .blockerOf(object, symptom)
          .ifPresent(
              blocker -> {
                blockers.put(object.uid(), blocker);
                blockingClaims.add(blocker.claim().uid());
              });
    }
  }

  /// Its Deployment has the same shortfall, and knows whether a rollout is making progress.
  private static boolean isCountOfReplicaSet(Sighting sighting) {
    return sighting.symptom().role() == Role.SHORTFALL
        && !sighting.object().status().isDeleting()
        && !sighting.owners().isEmpty()
        && sighting.owners().getFirst().resourceName().equals("deployments.apps");
  }

  /// A Namespace that is being deleted counts as the top owner of what it waits for.
  private List<ObjectSummary> ownersOf(ObjectSummary object) {
    List<ObjectSummary> owners = new ArrayList<>(inventory.ownersOf(object));
    if (object.status().isDeleting()) {
      inventory
          .find(Inventory.NAMESPACES, object.key().namespace())
          .filter(namespace -> namespace.status().isDeleting())
          .ifPresent(owners::add);
    }
    return owners;
  }

  private void group(Sighting seen) {
    if (isExplained(seen)) {
      return;
    }
    Symptom symptom = symptoms.ofUnexplained(seen.object(), seen.symptom());
    if (symptom.isQuiet(now)) {
      return;
    }
    Sighting sighting =
        onFailedNode(seen)
            .or(() -> ofBlocker(seen))
            .orElse(new Sighting(seen.object(), symptom, seen.owners()));
    levels.merge(seen.object().uid(), symptom.level(), Health.Level::orWorse);
    Health.Level level = symptom.level().orWorse(levelOfOwners(seen));
    seen.owners().forEach(owner -> levels.merge(owner.uid(), level, Health.Level::orWorse));
    String cause = sighting.symptom().cause();
    // Each finalizer is a cause of its own.
    boolean hasObstacle = cause.equals(Symptom.TERMINATING) && seen.object().node().isEmpty();
    String id = sighting.top().uid() + "/" + cause + "/" + (hasObstacle ? symptom.message() : "");
    if (!groups.containsKey(id)) {
      RequestMemory.current().reserve(BYTES_PER_PROBLEM + (long) id.length());
    }
    groups.computeIfAbsent(id, _ -> new ArrayList<>(1)).add(sighting);
  }

  private boolean isExplained(Sighting sighting) {
    String uid = sighting.object().uid();
    return switch (sighting.symptom().role()) {
      case CONSEQUENCE -> withFailingDependents.contains(uid);
      case SHORTFALL -> withFailingDependents.contains(uid) || withChangingDependents.contains(uid);
      case CAUSE, WAIT -> blockingClaims.contains(uid);
      case ASIDE, ATTEMPT -> false;
    };
  }

  /// The row of a Pod that waits for a PVC has the Pod's top owner, and links to the PVC.
  private Optional<Sighting> ofBlocker(Sighting pod) {
    List<ObjectSummary> owners = pod.owners().isEmpty() ? List.of(pod.object()) : pod.owners();
    return Optional.ofNullable(blockers.get(pod.object().uid()))
        .map(blocker -> new Sighting(blocker.claim(), blocker.symptom(), owners));
  }

  /// A Pod that waits for the kubelet of a failed Node is part of that Node's problem.
  private Optional<Sighting> onFailedNode(Sighting pod) {
    if (pod.symptom().role() != Role.WAIT && !pod.object().status().isDeleting()) {
      return Optional.empty();
    }
    return pod.object()
        .node()
        .flatMap(name -> inventory.find(Inventory.NODES, name))
        .flatMap(
            node ->
                node.status()
                    .symptomAt(now)
                    .filter(
                        symptom -> symptom.level() == Health.Level.ERROR && !symptom.isQuiet(now))
                    .map(symptom -> new Sighting(pod.object(), symptom, List.of(node))));
  }

  private Problem problem(String id, List<Sighting> group) {
    // Pods have the most specific messages. Among equals, the first in the list stays the same.
    Sighting example =
        group.stream()
            .min(
                Comparator.comparing(
                        (Sighting each) -> each.symptom().level(), Comparator.reverseOrder())
                    .thenComparing(each -> !each.isPod())
                    .thenComparing(each -> !each.owners().isEmpty()))
            .orElseThrow();
    Symptom symptom = example.symptom();
    List<Sighting> alike =
        group.stream()
            .filter(
                each -> each.object().resource().kind().equals(example.object().resource().kind()))
            .toList();
    // Several Pods can wait for one PVC.
    int count = (int) alike.stream().map(each -> each.object().uid()).distinct().count();
    return new Problem(
        id,
        symptom.level().orWorse(levelOfOwners(example)),
        symptom.cause(),
        symptom.reason(),
        symptom.message(),
        alike.stream()
            .filter(each -> each.symptom().level() == symptom.level())
            .flatMap(each -> each.symptom().since().stream())
            .min(Instant::compareTo),
        example.top(),
        Optional.of(new Problem.Affected(example.object(), count))
            .filter(_ -> !example.owners().isEmpty()),
        alike.stream().mapToLong(each -> each.object().status().at(now).restarts()).sum(),
        /* parts= */ List.of());
  }

  /// Pods that merely wait are an error if their workload has no other Pod that is ready.
  private Health.Level levelOfOwners(Sighting sighting) {
    if (sighting.symptom().role() != Role.WAIT) {
      return Health.Level.OK;
    }
    List<ObjectSummary> owners = sighting.owners();
    Health.Level level = Health.Level.OK;
    for (int i = 0; i < owners.size(); i++) {
      Optional<Symptom> symptom = owners.get(i).status().symptomAt(now);
      List<ObjectSummary> above = owners.subList(i + 1, owners.size());
      if (symptom.isPresent()
          && !isCountOfReplicaSet(new Sighting(owners.get(i), symptom.get(), above))) {
        level = level.orWorse(symptom.get().level());
      }
    }
    return level;
  }
}
