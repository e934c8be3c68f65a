package io.binnacle.apis.proxy;

import io.binnacle.clients.http.Proxy;
import io.binnacle.clients.webhook.HollowPodRoutes;
import io.binnacle.spi.controller.KubeletHost;
import java.util.List;

/// The settings for proxying to nodes, pods and services.
///
/// @param addressTypes the address types of nodes, the preferred one first
/// @param authorizer checks the permission to create, which connecting to pods needs
/// @param ownKubelets the kubelets in this process, which the proxy reaches even on loopback
public record ProxySettings(
    Proxy proxy,
    List<String> addressTypes,
    ConnectAuthorizer authorizer,
    KubeletHost ownKubelets,
    HollowPodRoutes hollowPods) {
  /// kube-apiserver's default order.
  public static final List<String> USUAL_ADDRESS_TYPES =
      List.of("Hostname", "InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP");

  public ProxySettings {
    addressTypes = List.copyOf(addressTypes);
  }
}
