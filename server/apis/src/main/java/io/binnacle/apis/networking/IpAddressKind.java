package io.binnacle.apis.networking;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Locale;

/// The kind IPAddress of `networking.k8s.io/v1`.
public final class IpAddressKind {
  private IpAddressKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("networking.k8s.io/v1", "IPAddress", "ipaddresses")
        .shortNames("ip")
        .nameRule(ObjectNameRule.BY_KIND_RULES)
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(IpAddressAndServiceCidrRules.ipAddressRules())
        .table(IpAddressKind.class, IpAddressKind::cells);
  }

  /// Returns one cell more than there are columns, as upstream does.
  private static List<Value> cells(PrintedObject o) {
    String parent = NONE;
    if (o.has("spec", "parentRef")) {
      String group = o.text("spec", "parentRef", "group");
      String namespace = o.text("spec", "parentRef", "namespace");
      String resource = o.text("spec", "parentRef", "resource");
      parent =
          (group.isEmpty() ? resource : resource + "." + group).toLowerCase(Locale.ROOT)
              + (namespace.isEmpty() ? "" : "/" + namespace)
              + "/"
              + o.text("spec", "parentRef", "name");
    }
    return row(o.name(), parent, o.age());
  }
}
