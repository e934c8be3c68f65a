package io.binnacle.validate;

import io.binnacle.controllers.quota.Quota;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.quota.EvaluatorRegistry;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.manifests.ObjectId;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.validate.Footprint.Lifetime;
import io.binnacle.validate.Footprint.Part;
import io.binnacle.views.core.v1.ResourceQuota;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Counts the objects of a namespace against one ResourceQuota: when all controllers are done, and
/// during rollouts. Admission cannot do that, because the temporary server runs no Pods.
final class QuotaCheck {
  private final Footprint quota;
  private final ResourceList hard;
  private final EvaluatorRegistry evaluators;
  private final Map<ObjectId, Footprint> installed;
  private final List<Footprint> input;
  private final ProblemCollector report;

  /// The usage before and after the input is applied.
  private final ResourceList before;

  private final ResourceList after;

  /// The usage of old manifests that the input omits, which Helm or pruning would delete.
  private final ResourceList omitted;

  /// The usage of input objects that an exported quota may have counted already.
  private final ResourceList countedTwice;

  /// @param installed those in the quota's namespace, as are the objects of `input`
  QuotaCheck(
      Footprint quota,
      EvaluatorRegistry evaluators,
      Map<ObjectId, Footprint> installed,
      List<Footprint> input,
      ProblemCollector report) {
    this.quota = quota;
    this.hard = ResourceList.at(quota.stored(), "spec", "hard");
    this.evaluators = evaluators;
    this.installed = installed;
    this.input = input;
    this.report = report;
    ResourceList explained =
        usage(installed.values().stream(), Lifetime.CURRENT, Lifetime.KEPT)
            .plus(ofEveryNamespace());
    this.before = explained.withOverrides(reportedUsage());
    Set<String> oldKinds =
        installed.values().stream()
            .map(old -> old.source().groupKind())
            .collect(Collectors.toSet());
    ResourceList ofUnexportedKinds =
        usage(
            input.stream().filter(each -> !oldKinds.contains(each.source().groupKind())),
            Lifetime.CURRENT,
            Lifetime.KEPT);
    // The smaller of the two amounts.
    this.countedTwice =
        ofUnexportedKinds.minusClamped(
            ofUnexportedKinds.minusClamped(before.minusClamped(explained)));
    this.after =
        before
            .minusClamped(
                usage(input.stream().flatMap(each -> previous(each).stream()), Lifetime.CURRENT))
            .plus(usage(input.stream(), Lifetime.CURRENT, Lifetime.KEPT));
    Set<ObjectId> applied =
        input.stream().map(each -> Footprint.idOf(each.source())).collect(Collectors.toSet());
    this.omitted =
        usage(
            installed.values().stream()
                .filter(
                    old ->
                        !old.source().isExported()
                            && !applied.contains(Footprint.idOf(old.source()))),
            Lifetime.CURRENT);
  }

  void run() {
    if (!reportedUsage().names().containsAll(hard.names())) {
      report.add(
          quota
              .source()
              .problem(
                  Severity.UNCHECKED,
                  "",
                  "assuming that no other objects count against this quota"));
    }
    for (Footprint footprint : input) {
      footprint.parts().forEach(part -> check(footprint, part));
    }
  }

  private void check(Footprint footprint, Part part) {
    Optional<Part> old = previous(footprint).flatMap(each -> counterpart(each, part));
    Optional<String> unspecified =
        evaluators
            .find(part.resource())
            .filter(evaluator -> evaluator.matchesScopes(quota.stored(), part.object()))
            .flatMap(
                evaluator ->
                    evaluator.constraintError(
                        evaluator.matchingResources(hard.names()), part.object()));
    if (unspecified.isPresent() && (old.isEmpty() || part.subject().isDependent())) {
      report.add(
          part.subject()
              .problem(
                  Severity.ERROR,
                  "",
                  "failed quota: " + quota.source().name() + ": " + unspecified.get()));
      return;
    }
    ResourceList one = usage(part);
    if (one.isEmpty() || part.count() == 0) {
      return;
    }
    switch (part.lifetime()) {
      case RECURRING -> requireRoom(part, one, after.plus(one), "");
      case ONCE -> checkOneTime(part, one);
      case KEPT -> requireRoom(part, one, after, "");
      case CURRENT -> checkCurrent(footprint, part, old);
    }
    if (footprint.source().is("DaemonSet.apps")
        && part.lifetime() == Lifetime.CURRENT
        && part.subject().isDependent()) {
      report.add(
          part.subject()
              .problem(
                  Severity.UNCHECKED,
                  "",
                  "each Node gets one, but only one is counted against quota: "
                      + quota.source().name()));
    }
  }

  private void checkOneTime(Part part, ResourceList one) {
    if (excess(one, before.plus(one), "").isPresent()) {
      requireRoom(part, one, after.plus(one), "");
    } else {
      excess(one, after.plus(one), " unless they finish before the other objects are created")
          .ifPresent(
              message -> report.add(part.subject().problem(Severity.UNCHECKED, "", message)));
    }
  }

  private void checkCurrent(Footprint footprint, Part part, Optional<Part> old) {
    ResourceList one = usage(part);
    if (old.isEmpty()) {
      requireRoom(part, one, after, "");
    } else if (part.subject().isDependent()
        && !previous(footprint).orElseThrow().hasTemplateOf(footprint.stored())) {
      if (requireRoom(part, one, after, "")) {
        requireRoom(
            part,
            one,
            peak(part, old.get(), footprint.minAvailable()),
            " during the rollout, which stalls");
      }
    } else {
      ResourceList growth =
          times(one, part.count()).minusClamped(times(usage(old.get()), old.get().count()));
      requireRoom(part, growth.withoutZeros(), after, "");
    }
  }

  /// Returns the most that a rollout needs: each new Pod starts while enough old ones still run.
  /// That amount is linear between these numbers of available new Pods.
  private ResourceList peak(Part pods, Part oldPods, long minAvailable) {
    ResourceList others = after.minusClamped(times(usage(pods), pods.count()));
    return LongStream.of(0, minAvailable - oldPods.count(), minAvailable - 1)
        .map(available -> Math.clamp(available, 0, pods.count() - 1))
        .mapToObj(
            available ->
                others
                    .plus(times(usage(pods), available + 1))
                    .plus(
                        times(
                            usage(oldPods),
                            Math.clamp(minAvailable - available, 0, oldPods.count()))))
        .reduce(after, ResourceList::max);
  }

  /// Returns whether there is room.
  private boolean requireRoom(Part part, ResourceList requested, ResourceList total, String when) {
    Optional<String> excess = excess(requested, total, when);
    if (excess.isEmpty()) {
      return true;
    }
    ResourceList pruned = total.minusClamped(omitted);
    String doubt = "";
    if (excess(requested, pruned, when).isEmpty()) {
      doubt = "; this includes old objects that the upgrade may delete";
    } else if (excess(requested, pruned.minusClamped(countedTwice), when).isEmpty()) {
      doubt = "; this counts existing objects twice unless --from has them";
    }
    report.add(
        part.subject()
            .problem(
                doubt.isEmpty() ? Severity.ERROR : Severity.INCOMPLETE, "", excess.get() + doubt));
    return false;
  }

  /// As in admission, only the resources that a request needs can be exceeded.
  private Optional<String> excess(ResourceList requested, ResourceList total, String when) {
    Set<String> over = total.only(requested.names()).namesExceeding(hard);
    return over.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "exceeded quota%s: %s, needed in the namespace: %s, limited: %s"
                .formatted(
                    when,
                    quota.source().name(),
                    total.only(over).formatted(),
                    hard.only(over).formatted()));
  }

  private Optional<Footprint> previous(Footprint footprint) {
    return Optional.ofNullable(installed.get(Footprint.idOf(footprint.source())));
  }

  private static Optional<Part> counterpart(Footprint old, Part part) {
    return old.parts().stream()
        .filter(each -> each.resource().equals(part.resource()))
        .filter(each -> each.subject().template().equals(part.subject().template()))
        .findFirst();
  }

  /// What the cluster has counted, if the quota was exported from it.
  private ResourceList reportedUsage() {
    return previous(quota)
        .filter(old -> old.source().isExported())
        .map(old -> ResourceList.at(old.source().value(), "status", "used"))
        .orElse(ResourceList.none());
  }

  /// The usage of the two objects that Kubernetes adds, unless the manifests have them.
  private ResourceList ofEveryNamespace() {
    return usageIfMissing("ServiceAccount", "serviceaccounts", "default")
        .plus(usageIfMissing("ConfigMap", "configmaps", "kube-root-ca.crt"));
  }

  private ResourceList usageIfMissing(String kind, String resource, String name) {
    return Stream.concat(installed.values().stream(), input.stream())
            .anyMatch(each -> each.source().is(kind) && each.source().name().equals(name))
        ? ResourceList.none()
        : usage(GroupVersionResource.core(resource), ObjectValue.empty());
  }

  private ResourceList usage(Stream<Footprint> footprints, Lifetime... lifetimes) {
    return footprints
        .flatMap(footprint -> footprint.parts().stream())
        .filter(part -> List.of(lifetimes).contains(part.lifetime()))
        .map(part -> times(usage(part), part.count()))
        .reduce(ResourceList.none(), ResourceList::plus);
  }

  private ResourceList usage(Part part) {
    return usage(part.resource(), part.object());
  }

  private ResourceList usage(GroupVersionResource resource, ObjectValue object) {
    return evaluators
        .find(resource)
        .map(
            evaluator ->
                new Quota(ResourceQuota.of(quota.stored()))
                    .usedBy(object, evaluator)
                    .withoutZeros())
        .orElse(ResourceList.none());
  }

  private static ResourceList times(ResourceList one, long count) {
    Map<String, Quantity> all = new HashMap<>();
    one.byName()
        .forEach(
            (name, each) ->
                all.put(
                    name,
                    new Quantity(
                        each.amount().multiply(BigDecimal.valueOf(count)), each.format())));
    return ResourceList.of(all);
  }
}
