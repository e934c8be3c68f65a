package io.binnacle.clients.http;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.tls.OutboundTls;
import java.util.List;

/// Where the server connects to: the address of a kubelet, or of a program in a pod or on a node.
///
/// @param secure whether to use TLS
/// @param host a name or an IP address, without brackets
/// @param type what listens there, which determines how its certificate is verified
/// @param headers headers that the [Proxy] sends in place of the client's of the same names
public record Destination(
    boolean secure, String host, int port, OutboundTls.Backend type, List<Header> headers) {
  public Destination {
    headers = List.copyOf(headers);
  }

  public Destination(boolean secure, String host, int port, OutboundTls.Backend type) {
    this(secure, host, port, type, List.of());
  }

  public Destination withHeaders(List<Header> replacements) {
    return new Destination(secure, host, port, type, replacements);
  }

  /// Returns this kubelet as one whose certificate is not verified.
  public Destination unverified() {
    return new Destination(secure, host, port, OutboundTls.Backend.KUBELET_UNVERIFIED, headers);
  }

  public String scheme() {
    return secure ? "https" : "http";
  }

  /// Returns host and port, e.g. `10.0.0.1:10250` or `[::1]:10250`.
  public String authority() {
    return HostAndPort.join(host, port);
  }
}
