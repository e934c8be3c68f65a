package io.binnacle.apis.networking;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind IngressClass of `networking.k8s.io/v1`.
public final class IngressClassKind {
  private IngressClassKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped("networking.k8s.io/v1", "IngressClass", "ingressclasses")
        .traits(KindTraits.plain().withGeneration("spec"))
        .defaults(constant("networking.v1.IngressClassParametersReference", "scope", "Cluster"))
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .rules(new IngressClassRules())
        .table(IngressClassKind.class, o -> cells(o, features.version()));
  }

  private static List<Value> cells(PrintedObject o, KubernetesVersion version) {
    boolean isDefault =
        o.child("metadata", "annotations")
            .text("ingressclass.kubernetes.io/is-default-class")
            .filter("true"::equals)
            .isPresent();
    String parameters = NONE;
    if (o.has("spec", "parameters")) {
      String group = o.text("spec", "parameters", "apiGroup");
      parameters =
          o.text("spec", "parameters", "kind")
              + (group.isEmpty() ? "" : "." + group)
              + "/"
              + o.text("spec", "parameters", "name");
    }
    return row(
        o.name()
            + (isDefault && VersionChange.DEFAULT_INGRESS_CLASS_MARK.isIn(version)
                ? " (default)"
                : ""),
        o.text("spec", "controller"),
        parameters,
        o.age());
  }
}
