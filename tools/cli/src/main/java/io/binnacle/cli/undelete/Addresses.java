package io.binnacle.cli.undelete;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the cluster IPs and node ports that other Services have taken since the deletion.
record Addresses(Kinds kinds, Plan plan) {
  static final String NEW_FLAG = "--new-addresses";

  /// @param allowsNew whether a Service gets other addresses in place of those
  void check(boolean allowsNew) throws SpiException {
    List<Copy> services = plan.missing("Service");
    Map<String, String> holders = new HashMap<>();
    for (ObjectValue service :
        services.isEmpty() ? List.<ObjectValue>of() : kinds.list("Service")) {
      addressesOf(service)
          .forEach(
              address ->
                  holders.put(
                      address, Metadata.text(service, "namespace") + "/" + Metadata.name(service)));
    }
    for (Copy copy : services) {
      List<String> taken =
          addressesOf(copy.object()).filter(holders::containsKey).distinct().toList();
      String reason =
          taken.stream()
              .map(address -> address + " belongs to Service " + holders.get(address))
              .collect(Collectors.joining(", "));
      if (!taken.isEmpty() && allowsNew) {
        plan.change(copy, without(taken, copy.object()), "gets another address, because " + reason);
      } else if (!taken.isEmpty()) {
        plan.drop(copy.name(), Plan.Remark.CONFLICT, reason + "; delete that, or add " + NEW_FLAG);
      }
    }
  }

  private static Stream<String> addressesOf(ObjectValue service) {
    Stream<String> ports =
        Stream.concat(
                service.objects("spec", "ports").stream().map(port -> port.integer("nodePort")),
                Stream.of(service.integer("spec", "healthCheckNodePort")))
            .flatMap(port -> port.map(Addresses::nodePort).stream());
    return Stream.concat(clusterIpsOf(service), ports);
  }

  private static Stream<String> clusterIpsOf(ObjectValue service) {
    return service.texts("spec", "clusterIPs").stream()
        .filter(ip -> !ip.equals("None"))
        .map(ip -> "the cluster IP " + ip);
  }

  private static String nodePort(long number) {
    return "the node port " + number;
  }

  private static ObjectValue without(List<String> taken, ObjectValue service) {
    BiFunction<ObjectValue, String, ObjectValue> release =
        (parent, field) ->
            parent.integer(field).map(Addresses::nodePort).filter(taken::contains).isPresent()
                ? parent.without(field)
                : parent;
    List<Value> ports =
        service.objects("spec", "ports").stream()
            .<Value>map(port -> release.apply(port, "nodePort"))
            .toList();
    ObjectValue spec =
        release
            .apply(service.object("spec").orElseThrow(), "healthCheckNodePort")
            .with("ports", new ListValue(ports));
    return service.with(
        "spec",
        clusterIpsOf(service).anyMatch(taken::contains)
            ? spec.without("clusterIP").without("clusterIPs")
            : spec);
  }
}
