package io.binnacle.rehearse;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.upgrade.CompatibilityFindings;
import io.binnacle.cluster.upgrade.VersionChangeHandler;
import io.binnacle.cluster.upgrade.VersionChangeResult;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.spi.SpiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Upgrades a copy one minor version at a time, with the checks of `binnacle kubernetes upgrade`.
final class Upgrade {
  private Upgrade() {}

  /// Goes on after a blocker, so that one rehearsal shows all of them.
  static List<Finding> run(ClusterCopy copy, KubernetesRelease target)
      throws SpiException, InterruptedException {
    List<Finding> findings = new ArrayList<>();
    while (!copy.release().equals(target)) {
      KubernetesRelease next =
          KubernetesRelease.ALL.get(KubernetesRelease.ALL.indexOf(copy.release()) + 1);
      String path = VersionChangeHandler.PATH + "/upgrade/" + next;
      copy.call("POST", path, query(VersionChangeHandler.DRY_RUN, "All"), VersionChangeResult.class)
          .blockers()
          .orElse(List.of())
          .forEach(
              blocker ->
                  findings.add(Finding.harmOfAll(Finding.Effect.BLOCKED, blocker.message())));
      findings.addAll(scan(copy, next));
      copy.call(
          "POST",
          path,
          query(VersionChangeHandler.IGNORE_KUBELET_SKEW, "true"),
          VersionChangeResult.class);
      copy.restartAs(next);
    }
    return findings;
  }

  private static List<Finding> scan(ClusterCopy copy, KubernetesRelease next) throws SpiException {
    String path = VersionChangeHandler.PATH + "/objects/" + next;
    return CompatibilityFindings.collect(
            position ->
                copy.call(
                    "GET",
                    path,
                    query(VersionChangeHandler.CONTINUE, position),
                    CompatibilityFindings.Part.class))
        .summary()
        .findings()
        .stream()
        .filter(item -> !item.system())
        .map(item -> Finding.harmOfAll(Finding.Effect.REJECTED, describe(item, next)))
        .toList();
  }

  private static String describe(CompatibilityFindings.Item item, KubernetesRelease release) {
    String what =
        Stream.of(item.field(), item.description(), item.detail())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(": "));
    return "in Kubernetes %s, %d of the %s, such as %s: %s"
        .formatted(release, item.count(), item.resource(), item.examples().getFirst(), what);
  }

  private static Query query(String name, String value) {
    return new Query(Map.of(name, List.of(value)));
  }
}
