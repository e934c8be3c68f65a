package io.binnacle.apis.discovery;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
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
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind EndpointSlice of `discovery.k8s.io/v1`.
public final class EndpointSliceKind {
  private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

  private EndpointSliceKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("discovery.k8s.io/v1", "EndpointSlice", "endpointslices")
        .traits(
            KindTraits.plain()
                .withGeneration("metadata.labels", "addressType", "endpoints", "ports"))
        .strategy(EndpointSliceStrategy::new)
        .defaults(
            constant("discovery.v1.EndpointPort", "name", ""),
            constant("discovery.v1.EndpointPort", "protocol", "TCP"))
        .metadataChecks("", AS_NEW)
        .rules(new EndpointSliceRules())
        .warnings(new EndpointSliceWarnings())
        .table(EndpointSliceKind.class, EndpointSliceKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    List<String> ports =
        o.children("ports").stream()
            .map(
                port ->
                    port.integer("port")
                        .map(number -> Long.toString(number))
                        .or(() -> port.text("name"))
                        .orElse("*"))
            .toList();
    List<String> addresses =
        o.children("endpoints").stream()
            .flatMap(endpoint -> endpoint.texts("addresses").stream())
            .toList();
    return row(
        o.name(),
        o.text("addressType"),
        firstFewOrUnset(ports),
        firstFewOrUnset(addresses),
        o.age());
  }

  private static String firstFewOrUnset(List<String> all) {
    String shown = AddressCells.firstFew(all);
    return shown.isEmpty() ? PrintedObject.UNSET : shown;
  }

  private static final class EndpointSliceWarnings implements KindWarnings {
    @Override
    public void onCreate(ValidatedField slice, WarningList warnings) {
      if (slice.field("addressType").is("FQDN")) {
        // Upstream's message names `spec`, which an EndpointSlice does not have.
        warnings.add("spec.addressType: FQDN endpoints are deprecated");
      }
      checkAddresses(slice, warnings);
    }

    @Override
    public void onUpdate(ValidatedField slice, ValidatedField old, WarningList warnings) {
      checkAddresses(slice, warnings);
    }

    private static void checkAddresses(ValidatedField slice, WarningList warnings) {
      ValidatedField manager = slice.field("metadata", "labels").entry(MANAGED_BY);
      if (manager.is("endpointslice-controller.k8s.io")
          || manager.is("endpointslicemirroring-controller.k8s.io")) {
        return;
      }
      for (ValidatedField endpoint : slice.field("endpoints").items()) {
        endpoint
            .field("addresses")
            .items()
            .forEach(address -> AddressWarnings.checkAddress(address, warnings));
      }
    }
  }
}
