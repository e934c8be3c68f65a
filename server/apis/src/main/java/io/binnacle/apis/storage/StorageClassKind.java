package io.binnacle.apis.storage;

import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.apis.warning.NodeLabelWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind StorageClass of `storage.k8s.io/v1`.
public final class StorageClassKind {
  private StorageClassKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped("storage.k8s.io/v1", "StorageClass", "storageclasses")
        .shortNames("sc")
        .traits(KindTraits.plain().withDeletedObjectReturned())
        .defaults(
            constant("storage.v1.StorageClass", "reclaimPolicy", "Delete"),
            constant("storage.v1.StorageClass", "volumeBindingMode", "Immediate"))
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new StorageClassRules())
        .warnings(KindWarnings.onCreateAndUpdate(StorageClassKind::checkStorageClass))
        .table(
            StorageClassKind.class,
            new StorageClassCells(VersionChange.EFFECTIVE_DEFAULT_CLASS_MARK.isIn(features)));
  }

  private static void checkStorageClass(ValidatedField object, WarningList warnings) {
    for (ValidatedField topology : object.field("allowedTopologies").items()) {
      for (ValidatedField expression : topology.field("matchLabelExpressions").items()) {
        ValidatedField key = expression.field("key");
        NodeLabelWarnings.deprecation(key.text(), key.features())
            .ifPresent(why -> warnings.add(key.path() + ": " + why));
      }
    }
  }
}
