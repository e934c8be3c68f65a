package io.binnacle.apis.core.quota;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The kind ResourceQuota of `v1`.
public final class ResourceQuotaKind {
  private ResourceQuotaKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("v1", "ResourceQuota", "resourcequotas")
        .shortNames("quota")
        .statusSubresource()
        .traits(KindTraits.plain().withStatus().withDeletedObjectReturned())
        .rules(new ResourceQuotaRules())
        .when(
            VersionChange.QUOTA_WARNINGS.isIn(features),
            kind -> kind.warnings(ResourceQuotaKind::checkQuota))
        .table(ResourceQuotaKind.class, ResourceQuotaKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    List<String> requests = new ArrayList<>();
    List<String> limits = new ArrayList<>();
    for (String resource : o.child("status", "hard").names().stream().sorted().toList()) {
      String line =
          resource
              + ": "
              + o.scalarOr("0", "status", "used", resource)
              + "/"
              + o.scalarOr("0", "status", "hard", resource);
      (resource.startsWith("limits.") ? limits : requests).add(line);
    }
    return row(o.name(), String.join(", ", requests), String.join(", ", limits), o.age());
  }

  private static void checkQuota(ValidatedField quota, WarningList warnings) {
    ValidatedField hard = quota.field("spec", "hard");
    for (String resource : List.of("cpu", "memory", "storage", "ephemeral-storage")) {
      boolean mayOmitPrefix = resource.equals("cpu") || resource.equals("memory");
      String requestName =
          mayOmitPrefix && !hard.entry("requests." + resource).isPresent()
              ? resource
              : "requests." + resource;
      Optional<Quantity> request = Quantity.parse(hard.entry(requestName).text());
      Optional<Quantity> limit = Quantity.parse(hard.entry("limits." + resource).text());
      if (request.isPresent() && limit.isPresent() && request.get().compareTo(limit.get()) > 0) {
        warnings.add(
            "ResourceQuota "
                + requestName
                + " ("
                + request.get()
                + ") should be less than limits."
                + resource
                + " ("
                + limit.get()
                + ")");
      }
    }
  }
}
