package io.binnacle.kernel.table;

import static io.binnacle.kernel.table.PrintedObject.NONE;
import static io.binnacle.kernel.table.PrintedObject.row;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints the table cells of Services, endpoints, Ingresses, network policies and IP addresses.
final class NetworkCells {
  private static final int MAX_SHOWN = 3;

  private NetworkCells() {}

  static Map<String, CellPrinter> printers() {
    return Map.of(
        "services", NetworkCells::service,
        "endpoints", o -> row(o.name(), endpoints(o), o.age()),
        "endpointslices.discovery.k8s.io", NetworkCells::endpointSlice,
        "ingresses.networking.k8s.io", NetworkCells::ingress,
        "ingressclasses.networking.k8s.io", NetworkCells::ingressClass,
        "networkpolicies.networking.k8s.io",
            o -> row(o.name(), o.selector("spec", "podSelector"), o.age()),
        "servicecidrs.networking.k8s.io",
            o -> row(o.name(), String.join(",", o.texts("spec", "cidrs")), o.age()),
        "ipaddresses.networking.k8s.io", NetworkCells::ipAddress);
  }

  private static List<Value> service(PrintedObject o) {
    String ports =
        o.children("spec", "ports").stream()
            .map(NetworkCells::port)
            .collect(Collectors.joining(","));
    return row(
        o.name(),
        o.text("spec", "type"),
        o.texts("spec", "clusterIPs").stream().findFirst().orElse(NONE),
        externalAddress(o),
        ports.isEmpty() ? NONE : ports,
        o.age(),
        o.labels("spec", "selector"));
  }

  private static String port(ObjectValue port) {
    long nodePort = port.integer("nodePort").orElse(0L);
    return port.integer("port").orElse(0L)
        + (nodePort > 0 ? ":" + nodePort : "")
        + "/"
        + port.text("protocol").orElse("");
  }

  private static String externalAddress(PrintedObject o) {
    List<String> external = o.texts("spec", "externalIPs");
    return switch (o.text("spec", "type")) {
      case "ClusterIP", "NodePort" -> external.isEmpty() ? NONE : String.join(",", external);
      case "LoadBalancer" -> {
        String addresses =
            Stream.concat(balancerAddresses(o).stream(), external.stream())
                .collect(Collectors.joining(","));
        yield addresses.isEmpty() ? "<pending>" : addresses;
      }
      case "ExternalName" -> o.text("spec", "externalName");
      default -> HumanDuration.UNKNOWN;
    };
  }

  private static List<String> balancerAddresses(PrintedObject o) {
    return o.children("status", "loadBalancer", "ingress").stream()
        .map(point -> point.text("ip").or(() -> point.text("hostname")).orElse(""))
        .filter(address -> !address.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  private static String endpoints(PrintedObject o) {
    List<String> all = new ArrayList<>();
    for (ObjectValue subset : o.children("subsets")) {
      List<String> addresses =
          PrintedObject.objects(subset.items("addresses")).stream()
              .map(address -> address.text("ip").orElse(""))
              .toList();
      List<ObjectValue> ports = PrintedObject.objects(subset.items("ports"));
      if (ports.isEmpty()) {
        all.addAll(addresses);
      }
      for (ObjectValue port : ports) {
        addresses.forEach(address -> all.add(hostAndPort(address, port)));
      }
    }
    return o.children("subsets").isEmpty() ? NONE : firstFew(all);
  }

  private static String hostAndPort(String address, ObjectValue port) {
    String host = address.contains(":") ? "[" + address + "]" : address;
    return host + ":" + port.integer("port").orElse(0L);
  }

  private static List<Value> endpointSlice(PrintedObject o) {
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
            .flatMap(endpoint -> endpoint.items("addresses").stream())
            .filter(TextValue.class::isInstance)
            .map(address -> ((TextValue) address).text())
            .toList();
    return row(
        o.name(),
        o.text("addressType"),
        firstFewOrUnset(ports),
        firstFewOrUnset(addresses),
        o.age());
  }

  private static String firstFewOrUnset(List<String> all) {
    String shown = firstFew(all);
    return shown.isEmpty() ? PrintedObject.UNSET : shown;
  }

  private static String firstFew(List<String> all) {
    String shown = all.stream().limit(MAX_SHOWN).collect(Collectors.joining(","));
    return all.size() > MAX_SHOWN ? shown + " + " + (all.size() - MAX_SHOWN) + " more..." : shown;
  }

  private static List<Value> ingress(PrintedObject o) {
    return row(
        o.name(),
        o.textOr(NONE, "spec", "ingressClassName"),
        hosts(o),
        String.join(",", balancerAddresses(o)),
        o.count("spec", "tls") > 0 ? "80, 443" : "80",
        o.age());
  }

  private static String hosts(PrintedObject o) {
    List<ObjectValue> rules = o.children("spec", "rules");
    List<String> hosts = new ArrayList<>();
    boolean truncated = false;
    for (ObjectValue rule : rules) {
      truncated |= hosts.size() == MAX_SHOWN;
      String host = rule.text("host").orElse("");
      if (!truncated && !host.isEmpty()) {
        hosts.add(host);
      }
    }
    String shown = String.join(",", hosts);
    if (shown.isEmpty()) {
      return "*";
    }
    return truncated ? shown + " + " + (rules.size() - MAX_SHOWN) + " more..." : shown;
  }

  private static List<Value> ingressClass(PrintedObject o) {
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
        o.name() + (isDefault ? " (default)" : ""),
        o.text("spec", "controller"),
        parameters,
        o.age());
  }

  /// Returns one cell more than there are columns, as upstream does.
  private static List<Value> ipAddress(PrintedObject o) {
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
