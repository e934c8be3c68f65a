package io.binnacle.controllers.clusterrole;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Sets the rules of each ClusterRole with an `aggregationRule` to those of the roles that it
/// selects.
final class ClusterRoleAggregationController implements Controller {
  private static final GroupVersionResource ROLES =
      new GroupVersionResource("rbac.authorization.k8s.io", "v1", "clusterroles");
  private static final String AGGREGATED = "aggregated";

  private static final Function<ObjectValue, List<String>> AGGREGATION =
      ClusterRoleAggregationController::aggregation;

  private final Informer roles;
  private final Informer.Index aggregatedRoles;

  ClusterRoleAggregationController(PluginContext context) {
    this.roles = context.informer(ROLES);
    this.aggregatedRoles = roles.index(AGGREGATION);
  }

  private static List<String> aggregation(ObjectValue role) {
    return role.object("aggregationRule").isPresent() ? List.of(AGGREGATED) : List.of();
  }

  @Override
  public List<Trigger> triggers() {
    // Any aggregated role may have selected the changed one before, so all are reconciled.
    return List.of(
        new Trigger(
            ROLES, _ -> aggregatedRoles.get(AGGREGATED).stream().map(ObjectMeta::key).toList()));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> role = roles.get(key);
    if (role.isPresent() && role.get().object("aggregationRule").isPresent()) {
      ListValue rules = new ListValue(List.copyOf(rulesOf(role.get())));
      if (!rules.items().equals(role.get().items("rules"))) {
        ObjectValue.Builder applied =
            ObjectValue.builder()
                .put("apiVersion", ROLES.apiVersion())
                .put("kind", "ClusterRole")
                .put("metadata", identityOf(role.get()));
        // Without the field, the apply removes aggregated rules but keeps those that a user wrote.
        if (!rules.items().isEmpty()) {
          applied.put("rules", rules);
        }
        var _ = client.apply(ROLES, "", applied.build());
      }
    }
    return new Result.Done();
  }

  /// Returns the name and the uid, so that a role that has just been deleted is not created again.
  private static ObjectValue identityOf(ObjectValue role) {
    return ObjectValue.builder()
        .put("name", ObjectMeta.name(role))
        .put("uid", ObjectMeta.uid(role))
        .build();
  }

  /// Returns the rules of all selected roles, each once, in the order of the selectors and names.
  private Set<Value> rulesOf(ObjectValue aggregated) {
    Set<Value> rules = new LinkedHashSet<>();
    for (ObjectValue selector : aggregated.objects("aggregationRule", "clusterRoleSelectors")) {
      LabelSelector selected = LabelSelector.of(Optional.of(selector));
      for (ObjectValue role : roles.list("")) {
        if (selected.selects(role) && !ObjectMeta.key(role).equals(ObjectMeta.key(aggregated))) {
          rules.addAll(role.items("rules"));
        }
      }
    }
    return rules;
  }
}
