package io.binnacle.controllers.clusterrole;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.rbac.v1.ClusterRole;
import io.binnacle.views.rbac.v1.PolicyRule;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Sets the rules of each ClusterRole with an `aggregationRule` to those of the roles that it
/// selects.
public final class ClusterRoleAggregationController implements TypedController {
  private static final String AGGREGATED = "aggregated";

  private static final Indexer<ClusterRole> AGGREGATION =
      new Indexer<>(ClusterRole.TYPE, ClusterRoleAggregationController::aggregation);

  private final TypedInformer<ClusterRole> roles;
  private final TypedInformer.Index<ClusterRole> aggregatedRoles;

  public ClusterRoleAggregationController(PluginContext context) {
    this.roles = TypedInformer.of(context, ClusterRole.TYPE);
    this.aggregatedRoles = roles.index(AGGREGATION);
  }

  private static List<String> aggregation(ClusterRole role) {
    return role.aggregationRule().isPresent() ? List.of(AGGREGATED) : List.of();
  }

  @Override
  public List<Trigger> triggers() {
    // Any aggregated role may have selected the changed one before, so all are reconciled.
    return List.of(
        Triggers.of(
            ClusterRole.TYPE,
            _ -> aggregatedRoles.get(AGGREGATED).stream().map(ClusterRole::key).toList()));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<ClusterRole> role = roles.get(key);
    if (role.isPresent() && role.get().aggregationRule().isPresent()) {
      List<PolicyRule> rules = List.copyOf(rulesOf(role.get()));
      if (!rules.equals(role.get().rules())) {
        // With the uid, a role that has just been deleted is not created again.
        ClusterRole applied =
            new ClusterRole()
                .withMetadata(new ObjectMeta().withName(key.name()).withUid(role.get().uid()));
        // Without the field, the apply removes aggregated rules but keeps those that a user wrote.
        client.apply(rules.isEmpty() ? applied : applied.withRules(rules), "");
      }
    }
    return new Result.Done();
  }

  /// Returns the rules of all selected roles, each once, in the order of the selectors and names.
  private Set<PolicyRule> rulesOf(ClusterRole aggregated) {
    Set<PolicyRule> rules = new LinkedHashSet<>();
    Set<ObjectKey> seen = new HashSet<>(Set.of(aggregated.key()));
    for (var selector : aggregated.aggregationRule().clusterRoleSelectors()) {
      LabelSelector selected = Selectors.of(selector);
      for (ClusterRole role : roles.list()) {
        if (selected.selects(role.json()) && seen.add(role.key())) {
          rules.addAll(role.rules());
        }
      }
    }
    return rules;
  }
}
