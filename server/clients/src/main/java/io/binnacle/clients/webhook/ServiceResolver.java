package io.binnacle.clients.webhook;

import java.net.InetSocketAddress;

/// Finds an address for a webhook that is configured by a Service instead of a URL.
@FunctionalInterface
public interface ServiceResolver {

  /// Returns the address for a call or a new connection: a host, unresolved, and a port.
  ///
  /// @param port a port of the Service
  /// @throws WebhookException if there is none at the moment
  InetSocketAddress resolve(String namespace, String name, int port) throws WebhookException;
}
