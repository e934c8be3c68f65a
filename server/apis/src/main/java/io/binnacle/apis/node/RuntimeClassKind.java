package io.binnacle.apis.node;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.apis.warning.NodeLabelWarnings;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind RuntimeClass of `node.k8s.io/v1`.
public final class RuntimeClassKind {
  private RuntimeClassKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("node.k8s.io/v1", "RuntimeClass", "runtimeclasses")
        .traits(KindTraits.plain().withCreateOnUpdate().withResourceVersionRequired())
        .allowUnqualifiedFinalizers()
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new RuntimeClassRules())
        .warnings(KindWarnings.onCreateAndUpdate(RuntimeClassKind::checkRuntimeClass))
        .table(RuntimeClassKind.class, o -> row(o.name(), o.text("handler"), o.age()));
  }

  private static void checkRuntimeClass(ValidatedField object, WarningList warnings) {
    ValidatedField selector = object.field("scheduling", "nodeSelector");
    for (String label : selector.keys()) {
      NodeLabelWarnings.deprecation(label, selector.features())
          .ifPresent(why -> warnings.add(selector.path() + ": " + why));
    }
  }
}
