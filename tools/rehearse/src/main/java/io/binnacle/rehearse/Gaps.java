package io.binnacle.rehearse;

import io.binnacle.explore.state.ObjectName;
import io.binnacle.explore.state.ObjectWrite;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Names the operators, autoscalers and resources that bear on a change, and that the copy lacks.
record Gaps(Outcome outcome, Unknowns unknowns) {

  /// The resources that decide whether a write is admitted, and what becomes of Pods.
  private static final Pattern BEARS_ON_ANY_WRITE =
      Pattern.compile(
          String.join(
              "|",
              ".*\\.admissionregistration\\.k8s\\.io",
              "customresourcedefinitions\\..*",
              "namespaces|nodes|pods|services|limitranges|resourcequotas|replicationcontrollers",
              "persistentvolumes|persistentvolumeclaims|(storageclasses|csinodes)\\.storage\\.k8s\\.io",
              ".*\\.apps|.*\\.batch|poddisruptionbudgets\\.policy|horizontalpodautoscalers\\..*",
              "priorityclasses\\..*"));

  /// @param missing why the copy lacks objects, by resource
  void addResources(Map<String, String> missing, boolean isUpgrade) {
    boolean hasWritten =
        isUpgrade
            || !outcome.commandWrites().isEmpty()
            || !outcome.copy().journal().podChanges().isEmpty();
    boolean deletesNamespace =
        outcome.deleted().keySet().stream()
            .anyMatch(name -> name.qualifiedKind().equals("Namespace"));
    Set<String> used = new HashSet<>(outcome.copy().traffic().resources());
    for (ObjectName workload : outcome.after().workloads().keySet()) {
      outcome.after().unresolvedReferences(workload).stream()
          .filter(reference -> !outcome.before().unresolvedReferences(workload).contains(reference))
          .forEach(reference -> used.add(reference.type().resource().qualifiedResource()));
    }
    missing.forEach(
        (resource, reason) -> {
          if (used.contains(resource)
              || deletesNamespace
              || (hasWritten && BEARS_ON_ANY_WRITE.matcher(resource).matches())) {
            unknowns.add(Unknown.Type.RESOURCE, resource, reason);
          }
        });
  }

  void addOperators() {
    for (ObjectWrite write : outcome.changes().writes()) {
      ObjectName object = write.object();
      Optional<ObjectName> owner =
          Optional.ofNullable(outcome.changes().originals().get(object))
              .flatMap(Names::controllerOf);
      if (outcome.isCustom(object)) {
        addOperator(object, "acts on " + object);
      } else if (owner.filter(outcome::isCustom).isPresent()) {
        addOperator(owner.get(), "manages " + object);
      } else if (object.qualifiedKind().equals("NetworkPolicy.networking.k8s.io")) {
        unknowns.add(Unknown.Type.OPERATOR, "network plugin", "enforces " + object);
      } else if (object.kind().endsWith("WebhookConfiguration")
          && write.action() != ObjectWrite.Action.DELETE) {
        unknowns.add(Unknown.Type.WEBHOOK, object.name(), "is configured by the command");
      }
    }
    for (ObjectName controller : outcome.disruptions().controllers()) {
      if (outcome.isCustom(controller)
          && !outcome.disruptions().of(controller).losses().isEmpty()) {
        addOperator(controller, "must replace the Pods of " + controller);
      }
    }
  }

  private void addOperator(ObjectName object, String reason) {
    unknowns.add(Unknown.Type.OPERATOR, object.qualifiedKind(), reason);
  }

  /// An HPA's decision depends on its own spec, and on its target's replicas and requests.
  void addHpas() {
    Set<ObjectName> written =
        outcome.commandWrites().stream()
            .map(write -> Names.plain(write.object()))
            .collect(Collectors.toSet());
    GroupVersionResource hpas =
        new GroupVersionResource("autoscaling", "v2", "horizontalpodautoscalers");
    for (ObjectValue hpa : outcome.copy().list(hpas)) {
      ObjectName name = Names.of(hpa);
      ObjectName target =
          Names.ofOwner(hpa.object("spec", "scaleTargetRef").orElseThrow(), name.namespace());
      if (written.contains(name)
          || (written.contains(target)
              && outcome.after().workloads().containsKey(target)
              && !inputsOf(outcome.before(), target).equals(inputsOf(outcome.after(), target)))) {
        unknowns.add(Unknown.Type.AUTOSCALER, name.toString(), "scales " + target + " by metrics");
      }
    }
  }

  private static List<Optional<Value>> inputsOf(Snapshot snapshot, ObjectName target) {
    ObjectValue workload = snapshot.workloads().getOrDefault(target, ObjectValue.empty());
    return Stream.concat(
            Stream.of(workload.at("spec", "replicas")),
            workload.objects("spec", "template", "spec", "containers").stream()
                .map(container -> container.at("resources", "requests")))
        .toList();
  }
}
