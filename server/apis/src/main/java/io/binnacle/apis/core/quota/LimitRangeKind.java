package io.binnacle.apis.core.quota;

import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.defaults.MissingFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The kind LimitRange of `v1`.
public final class LimitRangeKind {
  private LimitRangeKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("v1", "LimitRange", "limitranges")
        .shortNames("limits")
        .traits(KindTraits.plain().withCreateOnUpdate())
        .strategy(LimitRangeStrategy::new)
        .defaults(computed("core.v1.LimitRangeItem", LimitRangeKind::withContainerLimits))
        .metadataChecks("", AS_NEW)
        .rules(new LimitRangeRules());
  }

  /// Completes the default limits and requests of containers from `max` and `min`.
  private static ObjectValue withContainerLimits(ObjectValue item) {
    if (!item.text("type").orElse("").equals("Container")) {
      return item;
    }
    ObjectValue result = withMissingEntries(item, "default", "max");
    result = withMissingEntries(result, "defaultRequest", "default");
    return withMissingEntries(result, "defaultRequest", "min");
  }

  /// Adds entries of `source` that `target` lacks.
  private static ObjectValue withMissingEntries(ObjectValue item, String target, String source) {
    Optional<ObjectValue> from = item.object(source).filter(o -> !o.isEmpty());
    if (from.isEmpty()) {
      return item;
    }
    ObjectValue into = item.object(target).orElse(ObjectValue.empty());
    return item.with(target, MissingFields.add(into, from.get()));
  }
}
