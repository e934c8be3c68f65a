package io.binnacle.apis.proxy;

import io.binnacle.transport.outbound.Proxy;
import java.util.List;

/// The settings for proxying to nodes, pods and services.
///
/// @param addressTypes the address types of nodes, the preferred one first
/// @param authorizer checks the permission to create, which connecting to pods needs
public record ProxySettings(Proxy proxy, List<String> addressTypes, ConnectAuthorizer authorizer) {
  /// kube-apiserver's default order.
  public static final List<String> USUAL_ADDRESS_TYPES =
      List.of("Hostname", "InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP");

  public ProxySettings {
    addressTypes = List.copyOf(addressTypes);
  }
}
