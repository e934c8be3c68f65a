package io.binnacle.examples.tenant;

import io.binnacle.spi.scheduler.ClusterEvent;
import io.binnacle.spi.scheduler.Filter;
import io.binnacle.spi.scheduler.FilterPlugin;
import io.binnacle.spi.scheduler.NodeInfo;
import io.binnacle.spi.scheduler.Rejection;
import io.binnacle.spi.scheduler.ScorePlugin;
import io.binnacle.spi.scheduler.Scorer;
import io.binnacle.spi.value.ObjectValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Keeps a tenant's pods off nodes with pods of other tenants, and packs them onto few nodes, so
/// that nodes stay free for other tenants. Pods without a tenant can run anywhere.
final class TenantIsolation implements FilterPlugin, ScorePlugin {
  /// Resolvable, so that a pod with a higher priority can preempt the other tenant's pods.
  private static final Rejection TAKEN = Rejection.resolvable("node(s) had pods of another tenant");

  private final String label;

  TenantIsolation(String label) {
    this.label = label;
  }

  private Optional<String> tenantOf(ObjectValue pod) {
    return pod.text("metadata", "labels", label);
  }

  private Stream<String> tenantsOn(NodeInfo node) {
    return node.pods().stream().flatMap(pod -> tenantOf(pod).stream());
  }

  @Override
  public Optional<Filter> preFilter(ObjectValue pod, List<NodeInfo> nodes) {
    return tenantOf(pod).map(this::filterFor);
  }

  private Filter filterFor(String tenant) {
    return node -> tenantsOn(node).allMatch(tenant::equals) ? Optional.empty() : Optional.of(TAKEN);
  }

  /// Only a new node can help, or a pod that leaves its node or changes its tenant.
  @Override
  public boolean mayBeSchedulableAfter(ObjectValue pod, ClusterEvent event) {
    return switch (event.resource().resource()) {
      case "nodes" -> event.before().isEmpty();
      case "pods" ->
          event.before().isPresent()
              && !event
                  .before()
                  .flatMap(this::tenantOf)
                  .equals(event.after().flatMap(this::tenantOf));
      default -> false;
    };
  }

  @Override
  public Optional<Scorer> preScore(ObjectValue pod, List<NodeInfo> nodes) {
    return tenantOf(pod).map(this::scorerFor);
  }

  private Scorer scorerFor(String tenant) {
    return new Scorer() {
      @Override
      public long score(NodeInfo node) {
        return tenantsOn(node).filter(tenant::equals).count();
      }

      @Override
      public void normalizeScores(long[] scores) {
        long max = Math.max(1, Arrays.stream(scores).max().orElse(0));
        Arrays.setAll(scores, i -> scores[i] * MAX_SCORE / max);
      }
    };
  }
}
