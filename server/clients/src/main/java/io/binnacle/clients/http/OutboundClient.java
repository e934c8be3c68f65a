package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.tls.OutboundTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/// Sends requests to kubelets, pods and services, each over a new connection. Thread-safe; blocks.
public final class OutboundClient {
  /// How long a backend may send nothing in the middle of a body: the kubelet's idle timeout for
  /// streams.
  public static final Duration IDLE_TIMEOUT = Duration.ofHours(4);

  private final OutboundTls tls;

  public OutboundClient(OutboundTls tls) {
    this.tls = tls;
  }

  /// Sends a request and waits for the headers of the response.
  ///
  /// @param timeout how long the headers of the response may take
  /// @param client the client; when it disconnects, the connection to the backend is closed
  /// @throws OutboundException when the backend cannot be reached or its response is not valid HTTP
  OutboundResponse send(
      Destination destination, RequestMessage request, Duration timeout, ClientConnection client)
      throws OutboundException {
    OutboundConnection connection = open(destination, request, client);
    try {
      connection.setReadTimeout(timeout);
      OutboundResponse response = HttpExchange.send(request, connection);
      connection.setReadTimeout(IDLE_TIMEOUT);
      return response;
    } catch (IOException e) {
      connection.close();
      throw GoNetworkErrors.exchangeError(e);
    } catch (RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private OutboundConnection open(
      Destination destination, RequestMessage request, ClientConnection client)
      throws OutboundException {
    InetSocketAddress address =
        InetSocketAddress.createUnresolved(destination.host(), destination.port());
    Optional<TlsParameters> parameters =
        destination.secure()
            ? Optional.of(new TlsParameters(tls.client(destination.type()), destination.host()))
            : Optional.empty();
    return OutboundConnection.open(
        address,
        HttpProxies.OF_PROCESS
            .route(destination.secure(), address)
            .filter(_ -> !request.isUpgrade()),
        parameters,
        OutboundConnection.DIAL_TIMEOUT,
        client::onDisconnect);
  }
}
