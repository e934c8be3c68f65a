package io.binnacle.kinds.simulation;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.views.ApiObject;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.networking.v1.Ingress;

/// Tells the simulated addresses of Services and Ingresses from real ones, by the field manager
/// that wrote them.
public final class SimulatedAddresses {
  /// The controller that gives Services an address, and its field manager.
  public static final String SERVICE_CONTROLLER = "service-lb-controller";

  /// The controller that gives Ingresses an address, and its field manager.
  public static final String INGRESS_CONTROLLER = "hollow-ingress-controller";

  /// Reserved for documentation, so no traffic reaches a real network.
  public static final String DEFAULT_POOL = "192.0.2.0/24";

  /// The field manager up to release 0.6.0. Real clouds use it too.
  private static final String CLOUD_MANAGER = "cloud-controller-manager";

  private static final Cidr SIMULATED = Cidr.parse(DEFAULT_POOL).orElseThrow();

  private SimulatedAddresses() {}

  /// Whether a pool has only simulated addresses. The administrator may route any other.
  public static boolean isSimulatedPool(String range) {
    return Cidr.parseIpv4(range).filter(SIMULATED::contains).isPresent();
  }

  public static boolean isSimulated(Service service) {
    return hasAddressFrom(SERVICE_CONTROLLER, service) && hasOnlyAddressesIn(SIMULATED, service);
  }

  public static boolean isSimulated(Ingress ingress) {
    return hasAddressFrom(INGRESS_CONTROLLER, ingress);
  }

  /// Whether a release up to 0.6.0 gave a Service its address, and with it a cloud's finalizer.
  ///
  /// @param pool the range from which that release assigned addresses
  public static boolean isSimulatedAsCloud(Service service, Cidr pool) {
    return hasAddressFrom(CLOUD_MANAGER, service) && hasOnlyAddressesIn(pool, service);
  }

  private static boolean hasOnlyAddressesIn(Cidr pool, Service service) {
    return service.status().loadBalancer().ingress().stream()
        .allMatch(
            ingress -> Cidr.parseIpv4(ingress.ip() + "/32").filter(pool::contains).isPresent());
  }

  private static boolean hasAddressFrom(String manager, ApiObject<?> object) {
    return !object.json().items("status", "loadBalancer", "ingress").isEmpty()
        && object
            .metadata()
            .managedFields()
            .anyMatch(
                entry ->
                    entry.manager().equals(manager)
                        && entry
                            .json()
                            .at("fieldsV1", "f:status", "f:loadBalancer", "f:ingress")
                            .isPresent());
  }
}
