package io.binnacle.etcd.rpc.gateway;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apimachinery.address.IpAddress;
import io.grpc.Grpc;
import java.util.Optional;

/// Rejects the requests of web pages. Any page can make a browser send a POST to a loopback port,
/// or to a TLS port with a client certificate that the browser has.
final class BrowserGuard {
  private static final int ANY_PORT = 80;

  private BrowserGuard() {}

  static Optional<GatewayResponse> rejection(GatewayRequest request) {
    // Browsers add Origin to every POST. Sec-Fetch-Site is "none" if the user entered the URL.
    if (request.header("origin").isPresent()
        || !request.header("sec-fetch-site").orElse("none").equals("none")) {
      return Optional.of(
          GatewayResponse.text(403, "the etcd API does not accept requests from web pages\n"));
    }
    // With DNS rebinding, a page reaches loopback under its own host name. TLS would notice that.
    boolean usesTls = request.connection().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null;
    if (!usesTls && !request.header("host").map(BrowserGuard::isLoopback).orElse(true)) {
      return Optional.of(
          GatewayResponse.text(
              421, "the Host header must be localhost or a loopback address on this port\n"));
    }
    return Optional.empty();
  }

  private static boolean isLoopback(String header) {
    String host = HostAndPort.parse(header, ANY_PORT).map(HostAndPort::host).orElse("");
    return host.equalsIgnoreCase("localhost")
        || IpAddress.parse(host).filter(IpAddress::isLoopback).isPresent();
  }
}
