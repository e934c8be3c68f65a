package io.binnacle.clients.egress;

import io.binnacle.clients.http.Dialer;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.spi.SpiException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Has the dialer for each type of backend. Thread-safe.
public final class EgressSelector {
  private final EgressConfiguration configuration;
  private final Map<String, Tunnel> tunnels = new TreeMap<>();

  private final Dialer withoutTunnel;

  public EgressSelector(EgressConfiguration configuration) {
    this(configuration, Dialer.DIRECT);
  }

  /// Returns a selector whose dialers fail without touching the network.
  public static EgressSelector offline() {
    return new EgressSelector(
        EgressConfiguration.NONE,
        (address, _, _) -> {
          throw OutboundException.whileConnecting(
              "dial tcp %s:%d: this server opens no connections"
                  .formatted(address.getHostString(), address.getPort()),
              new ConnectException("offline"));
        });
  }

  private EgressSelector(EgressConfiguration configuration, Dialer withoutTunnel) {
    this.withoutTunnel = withoutTunnel;
    this.configuration = configuration;
    configuration
        .selections()
        .forEach(
            (name, transport) ->
                transport.ifPresent(way -> tunnels.put(name, new Tunnel(name, way))));
  }

  /// See [EgressConfiguration#CLUSTER].
  public Dialer cluster() {
    return dialer(EgressConfiguration.CLUSTER);
  }

  /// See [EgressConfiguration#CONTROL_PLANE].
  public Dialer controlPlane() {
    return dialer(EgressConfiguration.CONTROL_PLANE);
  }

  /// @throws SpiException if the configuration does not have the selection
  public Dialer require(String selection) throws SpiException {
    if (!configuration.selections().containsKey(selection)) {
      throw SpiException.misconfigured(
          "egress lookup for \""
              + selection
              + "\" is not configured; add it to the file of"
              + " --egress-selector-config-file");
    }
    return dialer(selection);
  }

  private Dialer dialer(String selection) {
    Tunnel tunnel = tunnels.get(selection);
    return tunnel == null ? withoutTunnel : tunnel;
  }

  /// Returns the tunnels that connections to backends can use.
  public List<Tunnel> tunnels() {
    return tunnels.values().stream()
        .filter(tunnel -> !tunnel.selection().equals(EgressConfiguration.ETCD))
        .toList();
  }
}
