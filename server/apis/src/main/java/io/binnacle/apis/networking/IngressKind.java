package io.binnacle.apis.networking;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.printing.AddressCells;
import io.binnacle.apis.warning.AddressWarnings;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// The kind Ingress of `networking.k8s.io/v1`.
public final class IngressKind {
  private IngressKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("networking.k8s.io/v1", "Ingress", "ingresses")
        .shortNames("ing")
        .statusSubresource()
        .storagePath("ingress")
        .traits(KindTraits.plain().withStatus().withGeneration("spec"))
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .rules(new IngressRules())
        .warnings(new IngressWarnings())
        .table(IngressKind.class, IngressKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.textOr(NONE, "spec", "ingressClassName"),
        hosts(o),
        String.join(",", AddressCells.balancerAddresses(o)),
        o.count("spec", "tls") > 0 ? "80, 443" : "80",
        o.age());
  }

  private static String hosts(PrintedObject o) {
    List<ObjectValue> rules = o.children("spec", "rules");
    List<String> hosts = new ArrayList<>();
    boolean truncated = false;
    for (ObjectValue rule : rules) {
      truncated |= hosts.size() == AddressCells.MAX_SHOWN;
      String host = rule.text("host").orElse("");
      if (!truncated && !host.isEmpty()) {
        hosts.add(host);
      }
    }
    String shown = String.join(",", hosts);
    if (shown.isEmpty()) {
      return "*";
    }
    return truncated ? shown + " + " + (rules.size() - AddressCells.MAX_SHOWN) + " more..." : shown;
  }

  private static final class IngressWarnings implements KindWarnings {
    private static final String CLASS = "kubernetes.io/ingress.class";

    @Override
    public void onCreate(ValidatedField ingress, WarningList warnings) {
      if (ingress.field("metadata", "annotations").entry(CLASS).isPresent()
          && !ingress.field("spec", "ingressClassName").isPresent()) {
        warnings.add(
            "annotation \""
                + CLASS
                + "\" is deprecated, please use 'spec.ingressClassName' instead");
      }
    }

    @Override
    public void onStatusUpdate(ValidatedField ingress, WarningList warnings) {
      AddressWarnings.checkLoadBalancerStatus(ingress, warnings);
    }
  }
}
