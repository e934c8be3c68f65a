package io.binnacle.apis.apps;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Locale;

/// The kind ControllerRevision of `apps/v1`.
public final class ControllerRevisionKind {
  private ControllerRevisionKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("apps/v1", "ControllerRevision", "controllerrevisions")
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .embeddedJson("data")
        .rules(new ControllerRevisionRules())
        .table(ControllerRevisionKind.class, ControllerRevisionKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    String controller =
        o.children("metadata", "ownerReferences").stream()
            .filter(owner -> owner.flag("controller"))
            .findFirst()
            .map(ControllerRevisionKind::ownerName)
            .orElse(NONE);
    return row(o.name(), controller, o.number("revision"), o.age());
  }

  private static String ownerName(ObjectValue owner) {
    String apiVersion = owner.text("apiVersion").orElse("");
    int slash = apiVersion.indexOf('/');
    String kind = owner.text("kind").orElse("");
    String qualified = slash < 0 ? kind : kind + "." + apiVersion.substring(0, slash);
    return qualified.toLowerCase(Locale.ROOT) + "/" + owner.text("name").orElse("");
  }
}
