package io.binnacle.apis.storagemigration;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import java.util.Set;

/// The kind StorageVersionMigration of `storagemigration.k8s.io/v1`.
public final class StorageVersionMigrationKind {
  private static final Set<String> STATES = Set.of("Running", "Succeeded", "Failed");

  private StorageVersionMigrationKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "storagemigration.k8s.io/v1", "StorageVersionMigration", "storageversionmigrations")
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.VERSION_ONLY)
                .withResourceVersionRequired())
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new StorageVersionMigrationRules())
        .table(StorageVersionMigrationKind.class, o -> row(o.name(), resource(o), state(o)));
  }

  private static String resource(PrintedObject o) {
    String group = o.text("spec", "resource", "group");
    return o.text("spec", "resource", "resource") + (group.isEmpty() ? "" : "." + group);
  }

  /// The last of the true conditions counts.
  private static String state(PrintedObject o) {
    return o.children("status", "conditions").reversed().stream()
        .filter(condition -> condition.hasTextAt("True", "status"))
        .flatMap(condition -> condition.text("type").stream())
        .filter(STATES::contains)
        .findFirst()
        .orElse("Unknown");
  }
}
