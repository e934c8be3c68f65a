package io.binnacle.server.bootstrap;

import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.server.authorization.ControllerAccount;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.spi.ObjectReader;
import java.util.function.Function;

/// Creates the clients of controllers. Their writes are fenced on whichever thread a controller
/// uses them. Thread-safe.
final class FencedClients {
  private static final String CONTROLLER_MANAGER = "kube-controller-manager";

  private final ObjectReader objects;
  private final RequestComponents components;

  FencedClients(ObjectReader objects, RequestComponents components) {
    this.objects = objects;
    this.components = components;
  }

  LoopbackClient asServer(WriteFence fence) {
    return client(RawRequest.SERVER_USER_AGENT, fence, components::handleAsServer);
  }

  /// Returns a client for the objects in the store, even if an APIService has taken over their API.
  LoopbackClient local(ControllerAccount account, WriteFence fence) {
    return client(CONTROLLER_MANAGER, fence, account.sendingTo(components.pipeline()::handleAs));
  }

  /// Returns a client that reaches aggregated APIs.
  LoopbackClient aggregated(ControllerAccount account, WriteFence fence) {
    return client(
        CONTROLLER_MANAGER, fence, account.sendingTo(components.pipeline()::handleForController));
  }

  private LoopbackClient client(
      String userAgent, WriteFence fence, Function<RawRequest, Response> pipeline) {
    return new LoopbackClient(objects, userAgent, fence.guard(pipeline));
  }
}
