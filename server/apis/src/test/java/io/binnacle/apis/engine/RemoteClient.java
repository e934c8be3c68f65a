package io.binnacle.apis.engine;

import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.operation.OperationDispatcher;

/// A client in another process. The requests of [EngineFixture] count as the server's own.
final class RemoteClient extends EngineClient implements ClientConnection {
  private final EngineFixture engine;

  RemoteClient(EngineFixture engine) {
    this.engine = engine;
  }

  @Override
  protected OperationDispatcher dispatcher() {
    return request -> engine.operations.dispatch(resolve(connected(request.raw())));
  }

  private RawRequest connected(RawRequest raw) {
    return new RawRequest(
        raw.method(),
        raw.path(),
        raw.query(),
        raw.headers(),
        raw.body(),
        raw.remoteAddress(),
        raw.clientCertificates(),
        this);
  }

  @Override
  public String host() {
    return "";
  }

  @Override
  public void onDisconnect(Runnable action) {}
}
