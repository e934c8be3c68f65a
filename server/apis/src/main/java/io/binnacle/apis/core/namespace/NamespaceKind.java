package io.binnacle.apis.core.namespace;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.operation.Verb.CREATE;
import static io.binnacle.kernel.operation.Verb.DELETE;
import static io.binnacle.kernel.operation.Verb.GET;
import static io.binnacle.kernel.operation.Verb.LIST;
import static io.binnacle.kernel.operation.Verb.PATCH;
import static io.binnacle.kernel.operation.Verb.UPDATE;
import static io.binnacle.kernel.operation.Verb.WATCH;

import io.binnacle.apimachinery.apply.ResetFields;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.strategy.KindTraits;
import java.util.List;

/// The kind Namespace of `v1`.
public final class NamespaceKind {
  private NamespaceKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("v1", "Namespace", "namespaces")
        .shortNames("ns")
        .verbs(CREATE, DELETE, GET, LIST, PATCH, UPDATE, WATCH)
        .subresource("finalize", UPDATE)
        .statusSubresource()
        .deletion(new NamespaceDeletion())
        .traits(KindTraits.plain().withStatus().withDeletedObjectReturned())
        .strategy(NamespaceStrategy::new)
        .defaults(constant("core.v1.NamespaceStatus", "phase", "Active"))
        .nameRule(ObjectNameRule.DNS_LABEL)
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new NamespaceRules())
        .resetFields("finalize", ResetFields.only("status"))
        .storage(StorageTraits.selectedBy(List.of("status.phase")))
        .fieldLabels(FieldLabels.of("status.phase", "metadata.name"))
        .table(NamespaceKind.class, o -> row(o.name(), o.text("status", "phase"), o.age()));
  }
}
