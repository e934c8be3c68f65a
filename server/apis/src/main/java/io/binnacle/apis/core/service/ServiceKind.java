package io.binnacle.apis.core.service;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.ListItems.mapObjects;
import static io.binnacle.apis.defaults.MissingFields.isZero;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.printing.AddressCells;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kind Service of `v1`.
public final class ServiceKind {
  private static final long CLIENT_IP_TIMEOUT_SECONDS = 10_800;

  private ServiceKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("v1", "Service", "services")
        .shortNames("svc")
        .categories("all")
        .proxySubresource(backends -> backends::service)
        .statusSubresource()
        .storagePath("services/specs")
        .relatedWrites(ApiDependencies::allocations)
        .traits(KindTraits.plain().withStatus().withCreateOnUpdate().withDeletedObjectReturned())
        .strategyWithLookups((traits, cluster) -> new ServiceStrategy(traits, cluster, features))
        .defaults(
            constant("core.v1.ServiceSpec", "sessionAffinity", "None"),
            constant("core.v1.ServiceSpec", "type", "ClusterIP"),
            constant("core.v1.ServicePort", "protocol", "TCP"),
            computed("core.v1.Service", ServiceKind::withIpModes),
            computed("core.v1.ServiceSpec", ServiceKind::withServiceSpecDefaults),
            computed("core.v1.ServicePort", ServiceKind::withTargetPort))
        .nameRule(
            FeatureGate.RELAXED_SERVICE_NAME_VALIDATION.isEnabledIn(features)
                ? ObjectNameRule.DNS_LABEL
                : ObjectNameRule.DNS_1035_LABEL)
        .hidden(
            new HiddenTrafficPolicy(VersionChange.TRAFFIC_POLICY_DROPPED_ON_READ.isIn(features)))
        .rules(new ServiceRules())
        .warnings(new ServiceWarnings())
        .fieldLabels(
            FieldLabels.of("metadata.namespace", "metadata.name", "spec.clusterIP", "spec.type"))
        .table(ServiceKind.class, ServiceKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    String ports =
        o.children("spec", "ports").stream()
            .map(ServiceKind::port)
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
            Stream.concat(AddressCells.balancerAddresses(o).stream(), external.stream())
                .collect(Collectors.joining(","));
        yield addresses.isEmpty() ? "<pending>" : addresses;
      }
      case "ExternalName" -> o.text("spec", "externalName");
      default -> HumanDuration.UNKNOWN;
    };
  }

  /// Sets a missing `ipMode` of load balancer addresses to `VIP`.
  private static ObjectValue withIpModes(ObjectValue service) {
    List<Value> ingress = service.items("status", "loadBalancer", "ingress");
    if (ingress.isEmpty() || !service.text("spec", "type").orElse("").equals("LoadBalancer")) {
      return service;
    }
    ListValue defaulted =
        mapObjects(
            ingress,
            address ->
                isZero(address, "ip") || address.has("ipMode")
                    ? address
                    : address.with("ipMode", Value.of("VIP")));
    return service.withAt(defaulted, "status", "loadBalancer", "ingress");
  }

  private static ObjectValue withServiceSpecDefaults(ObjectValue spec) {
    ObjectValue result = spec;
    String type = spec.text("type").orElse("");
    boolean nodePortOrLoadBalancer = type.equals("NodePort") || type.equals("LoadBalancer");
    if (spec.text("sessionAffinity").orElse("").equals("ClientIP")
        && spec.integer("sessionAffinityConfig", "clientIP", "timeoutSeconds").isEmpty()) {
      result =
          result.withAt(
              Value.of(CLIENT_IP_TIMEOUT_SECONDS),
              "sessionAffinityConfig",
              "clientIP",
              "timeoutSeconds");
    }
    // `sessionAffinityConfig` is removed if there is no session affinity.
    if (result.text("sessionAffinity").orElse("").equals("None")) {
      result = result.without("sessionAffinityConfig");
    }
    boolean externallyAccessible =
        nodePortOrLoadBalancer
            || (type.equals("ClusterIP") && !spec.items("externalIPs").isEmpty());
    if (externallyAccessible && isZero(result, "externalTrafficPolicy")) {
      result = result.with("externalTrafficPolicy", Value.of("Cluster"));
    }
    if ((nodePortOrLoadBalancer || type.equals("ClusterIP"))
        && !result.has("internalTrafficPolicy")) {
      result = result.with("internalTrafficPolicy", Value.of("Cluster"));
    }
    if (type.equals("LoadBalancer") && !result.has("allocateLoadBalancerNodePorts")) {
      result = result.with("allocateLoadBalancerNodePorts", Value.of(true));
    }
    return result;
  }

  private static ObjectValue withTargetPort(ObjectValue port) {
    Optional<Value> number = port.get("port");
    return isZero(port, "targetPort") && number.isPresent()
        ? port.with("targetPort", number.get())
        : port;
  }
}
