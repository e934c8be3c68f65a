package io.binnacle.apis.core.config;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.resource.StorageTraits;

/// The kind ConfigMap of `v1`.
public final class ConfigMapKind {
  private ConfigMapKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("v1", "ConfigMap", "configmaps")
        .shortNames("cm")
        .storage(StorageTraits.observableInPart())
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .rules(new ConfigMapRules())
        .table(
            ConfigMapKind.class,
            o -> row(o.name(), o.count("data") + o.count("binaryData"), o.age()));
  }
}
