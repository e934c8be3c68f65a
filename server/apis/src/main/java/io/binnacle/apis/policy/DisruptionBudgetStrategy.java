package io.binnacle.apis.policy;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The strategy for PodDisruptionBudgets. It drops a reserved label from new selectors: `v1beta1`
/// used it to represent the empty selector, which selected no pods in that version.
record DisruptionBudgetStrategy(KindTraits traits) implements Strategy {
  private static final String LABEL = "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match";
  private static final String EXPRESSIONS = "matchExpressions";
  private static final ObjectValue SELECTS_NOTHING =
      ObjectValue.of(
          EXPRESSIONS,
          ListValue.of(ObjectValue.builder().put("key", LABEL).put("operator", "Exists").build()));

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return withoutLabel(Strategy.super.prepareForCreate(object, context));
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue prepared = Strategy.super.prepareForUpdate(object, old, context);
    return selector(prepared).equals(selector(old)) ? prepared : withoutLabel(prepared);
  }

  private static ObjectValue selector(ObjectValue budget) {
    return budget.object("spec", "selector").orElse(ObjectValue.empty());
  }

  private static ObjectValue withoutLabel(ObjectValue budget) {
    ObjectValue selector = selector(budget);
    List<Value> all = selector.items(EXPRESSIONS);
    List<Value> kept =
        all.stream()
            .filter(item -> !(item instanceof ObjectValue o && o.hasTextAt(LABEL, "key")))
            .toList();
    if (kept.size() == all.size() || selector.equals(SELECTS_NOTHING)) {
      return budget;
    }
    return kept.isEmpty()
        ? budget.withAt(selector.without(EXPRESSIONS), "spec", "selector")
        : budget.withAt(new ListValue(kept), "spec", "selector", EXPRESSIONS);
  }
}
