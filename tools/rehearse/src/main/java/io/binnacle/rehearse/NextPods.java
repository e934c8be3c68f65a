package io.binnacle.rehearse;

import io.binnacle.explore.state.ObjectName;
import io.binnacle.explore.state.ObjectWrite;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.server.BinnacleServer;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.validate.TemplateTrial;
import io.binnacle.views.core.v1.ResourceQuota;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the workloads that run now, but whose next Pods will fail because of a change: after a
/// drain, or when a CronJob is due tonight.
final class NextPods {
  private static final Set<String> POLICY_KINDS =
      Set.of("Namespace", "LimitRange", "ResourceQuota");
  private static final Pattern EXCEEDED_QUOTA = Pattern.compile("exceeded quota: ([^,]+),");

  private final Outcome outcome;
  private final BinnacleServer.PreparedFork unchanged;

  NextPods(Outcome outcome, BinnacleServer.PreparedFork unchanged) {
    this.outcome = outcome;
    this.unchanged = unchanged;
  }

  /// Returns the workloads whose next Pods would wait for a ConfigMap or Secret.
  ///
  /// @param missing the resources of which the copy cannot tell what exists
  List<Finding> missingReferences(Set<String> missing) {
    List<Finding> findings = new ArrayList<>();
    for (ObjectName workload : outcome.after().workloads().keySet()) {
      outcome.after().unresolvedReferences(workload).stream()
          .filter(_ -> createsPods(workload))
          .filter(reference -> !missing.contains(reference.type().resource().qualifiedResource()))
          .filter(reference -> !outcome.before().unresolvedReferences(workload).contains(reference))
          .findFirst()
          .map(reference -> "its next Pods cannot start without " + reference)
          .ifPresent(cause -> findings.add(Finding.harm(Finding.Effect.BLOCKED, workload, cause)));
    }
    return findings;
  }

  /// A Job that has no Pods left to run, and a workload that is paused at zero, create none.
  private boolean createsPods(ObjectName name) {
    ObjectValue workload = outcome.after().workloads().get(name);
    if (workload == null || Metadata.isBeingDeleted(workload)) {
      return false;
    }
    return switch (name.kind()) {
      case "Pod" -> false;
      case "Job" -> workload.integer("status", "active").orElse(0L) > 0;
      case "CronJob" -> !workload.flag("spec", "suspend");
      default -> outcome.after().count(name).desired() > 0;
    };
  }

  /// Tries the templates on which a change can bear. Leaves out what was rejected before.
  ///
  /// @param isUpgrade whether the version has changed, which bears on all
  List<Finding> rejections(boolean isUpgrade) throws SpiException, InterruptedException {
    List<ObjectName> written = outcome.commandWrites().stream().map(ObjectWrite::object).toList();
    boolean isClusterWide = isUpgrade || written.stream().anyMatch(bearsOnAllNamespaces());
    Set<String> namespaces =
        written.stream()
            .filter(name -> !name.qualifiedKind().equals("Pod"))
            .map(name -> name.qualifiedKind().equals("Namespace") ? name.name() : name.namespace())
            .collect(Collectors.toSet());
    // What webhooks add to a Pod decides whether a new policy accepts it.
    if (written.stream().anyMatch(NextPods::isPolicy)) {
      outcome.copy().webhooks().note(AbsentWebhooks.Scope.TRIALS);
    }
    Map<ObjectName, String> rejected = new LinkedHashMap<>();
    TemplateTrial trial = new TemplateTrial(outcome.copy().target());
    for (var workload : outcome.after().workloads().entrySet()) {
      ObjectName name = workload.getKey();
      if ((isClusterWide || namespaces.contains(name.namespace())) && createsPods(name)) {
        trial.rejections(workload.getValue()).stream()
            .filter(message -> !fitsOnceReplaced(name, message))
            .findFirst()
            .ifPresent(message -> rejected.put(name, message));
      }
    }
    removeEarlier(rejected);
    return rejected.entrySet().stream()
        .map(each -> Finding.harm(Finding.Effect.REJECTED, each.getKey(), each.getValue()))
        .toList();
  }

  private static boolean isPolicy(ObjectName object) {
    return POLICY_KINDS.contains(object.qualifiedKind())
        || object.group().equals("admissionregistration.k8s.io");
  }

  private Predicate<ObjectName> bearsOnAllNamespaces() {
    Set<String> parameterKinds =
        outcome.copy().catalog().all().stream()
            .filter(resource -> resource.kind().kind().endsWith("AdmissionPolicy"))
            .flatMap(resource -> outcome.copy().list(resource.address()).stream())
            .flatMap(policy -> policy.text("spec", "paramKind", "kind").stream())
            .collect(Collectors.toSet());
    return name ->
        parameterKinds.contains(name.kind())
            || (name.namespace().isEmpty()
                && !Set.of("Node", "Namespace").contains(name.qualifiedKind()));
  }

  /// A full quota has room for a replacement once the old Pod is gone. A CronJob's Pods replace
  /// none.
  private boolean fitsOnceReplaced(ObjectName workload, String rejection) {
    Matcher name = EXCEEDED_QUOTA.matcher(rejection);
    if (!name.find() || workload.kind().equals("CronJob")) {
      return false;
    }
    return outcome
        .copy()
        .get(ResourceQuota.TYPE.resource(), new ObjectKey(workload.namespace(), name.group(1)))
        .filter(NextPods::isOverdrawn)
        .isEmpty();
  }

  private static boolean isOverdrawn(ObjectValue quota) {
    ObjectValue limits = quota.object("status", "hard").orElse(ObjectValue.empty());
    Function<Optional<String>, Quantity> amount =
        text -> text.flatMap(Quantity::parse).orElse(Quantity.ZERO);
    return limits.names().stream()
        .anyMatch(
            name ->
                amount
                        .apply(quota.text("status", "used", name))
                        .compareTo(amount.apply(limits.text(name)))
                    > 0);
  }

  private void removeEarlier(Map<ObjectName, String> rejected)
      throws SpiException, InterruptedException {
    Map<ObjectName, ObjectValue> earlier = new HashMap<>(outcome.before().workloads());
    earlier.keySet().retainAll(rejected.keySet());
    if (earlier.isEmpty()) {
      return;
    }
    try (BinnacleServer server = unchanged.start()) {
      TemplateTrial trial = new TemplateTrial(server.manifestTarget());
      for (var workload : earlier.entrySet()) {
        Set<String> known =
            trial.rejections(workload.getValue()).stream()
                .filter(
                    message ->
                        workload.getKey().kind().equals("CronJob")
                            || !EXCEEDED_QUOTA.matcher(message).find())
                .collect(Collectors.toSet());
        if (!known.isEmpty()) {
          rejected.remove(workload.getKey());
        }
      }
    }
  }
}
