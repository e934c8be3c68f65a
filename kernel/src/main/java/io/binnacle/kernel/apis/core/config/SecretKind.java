package io.binnacle.kernel.apis.core.config;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.defaults.TypeDefault.constant;
import static io.binnacle.kernel.table.PrintedObject.row;

import io.binnacle.kernel.apis.kind.FieldLabels;
import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.strategy.SecretStrategy;
import io.binnacle.kernel.validation.core.SecretRules;

/// The kind Secret of `v1`.
public final class SecretKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.namespaced("v1", "Secret", "secrets")
          .storage(StorageTraits.observableInPart())
          .strategy(SecretStrategy::new)
          .defaults(constant("core.v1.Secret", "type", "Opaque"))
          .metadataChecks("", AS_CHANGED, AS_NEW)
          .rules(new SecretRules())
          .fieldLabels(FieldLabels.of("type", "metadata.namespace", "metadata.name"))
          .table(SecretKind.class, o -> row(o.name(), o.text("type"), o.count("data"), o.age()))
          .build();

  private SecretKind() {}
}
