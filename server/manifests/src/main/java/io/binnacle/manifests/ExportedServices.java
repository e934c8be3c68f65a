package io.binnacle.manifests;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Restores Services with the cluster IPs and node ports that they had, where that is possible.
public final class ExportedServices {
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");
  private static final GroupVersionResource SERVICE_CIDRS =
      new GroupVersionResource("networking.k8s.io", "v1", "servicecidrs");
  private static final Pattern NODE_PORT = Pattern.compile("spec\\.ports\\[(\\d+)]\\.nodePort");
  private static final int HOST_BITS = 16;

  private final ManifestClient client;
  private final Consumer<String> warnings;

  public ExportedServices(ManifestClient client, Consumer<String> warnings) {
    this.client = client;
    this.warnings = warnings;
  }

  public ObjectValue restore(ObjectValue exported) throws ApiFailure {
    for (String text : exported.texts("spec", "clusterIPs")) {
      Optional<IpAddress> address = IpAddress.parse(text);
      if (address.isPresent()) {
        addRangeIfMissing(address.get());
      }
    }
    ObjectValue service = exported;
    while (true) {
      try {
        return client.restore(SERVICES, service);
      } catch (ApiFailure e) {
        ObjectValue released = without(service, ManifestLoader.fieldAtFault(e));
        if (released.equals(service)) {
          throw e;
        }
        warnings.accept("gets another cluster IP or node port: " + e.status().message());
        service = released;
      }
    }
  }

  /// Returns the Service without a field that the server can allocate anew.
  private static ObjectValue without(ObjectValue service, String field) {
    Matcher nodePort = NODE_PORT.matcher(field);
    if (nodePort.matches()) {
      List<Value> ports = new ArrayList<>(service.objects("spec", "ports"));
      int index = Integer.parseInt(nodePort.group(1));
      ports.set(index, ((ObjectValue) ports.get(index)).without("nodePort"));
      return service.withAt(new ListValue(ports), "spec", "ports");
    }
    return switch (field) {
      case "spec.clusterIPs" ->
          service.withoutAt("spec", "clusterIP").withoutAt("spec", "clusterIPs");
      case "spec.healthCheckNodePort" -> service.withoutAt("spec", "healthCheckNodePort");
      default -> service;
    };
  }

  private void addRangeIfMissing(IpAddress address) throws ApiFailure {
    boolean isCovered =
        client.requests().fetchAll(SERVICE_CIDRS, "", "").stream()
            .flatMap(range -> range.texts("spec", "cidrs").stream())
            .flatMap(text -> Cidr.parse(text).stream())
            .anyMatch(range -> new ServiceIpRange(range).contains(address));
    if (isCovered) {
      return;
    }
    int prefix = address.bitLength() - HOST_BITS;
    IpAddress network = new Cidr(address, prefix, /* hasLeadingZeros= */ false).networkAddress();
    ObjectValue range =
        ObjectValue.builder()
            .put("apiVersion", "networking.k8s.io/v1")
            .put("kind", "ServiceCIDR")
            .put("metadata", ObjectValue.of("generateName", Value.of("manifests-")))
            .put("spec", ObjectValue.of("cidrs", ListValue.of(Value.of(network + "/" + prefix))))
            .build();
    client.requests().create(SERVICE_CIDRS, "", range);
  }
}
