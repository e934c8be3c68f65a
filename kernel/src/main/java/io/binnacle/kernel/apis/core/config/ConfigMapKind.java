package io.binnacle.kernel.apis.core.config;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.table.PrintedObject.row;

import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.validation.core.ConfigMapRules;

/// The kind ConfigMap of `v1`.
public final class ConfigMapKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.namespaced("v1", "ConfigMap", "configmaps")
          .shortNames("cm")
          .storage(StorageTraits.observableInPart())
          .metadataChecks("", AS_CHANGED, AS_NEW)
          .rules(new ConfigMapRules())
          .table(
              ConfigMapKind.class,
              o -> row(o.name(), o.count("data") + o.count("binaryData"), o.age()))
          .build();

  private ConfigMapKind() {}
}
