package io.binnacle.server.bootstrap;

import io.binnacle.controllermanager.ControllerDependencies;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.UserInfo;

/// Creates the clients of plugins' controllers. Their writes are fenced on whichever thread a
/// controller uses them. Thread-safe.
record FencedClients(ObjectReader objects, RequestComponents components)
    implements ControllerDependencies.Clients {
  @Override
  public ControllerClient asUser(UserInfo user, String fieldManager, WriteFence fence) {
    LoopbackClient client = new LoopbackClient(objects, fieldManager);
    client.setPipeline(
        fence.guard(request -> components.pipeline().handleForController(user, request)));
    return client;
  }

  @Override
  public ControllerClient asServer(WriteFence fence) {
    LoopbackClient client = new LoopbackClient(objects);
    client.setPipeline(fence.guard(components::handleAsServer));
    return client;
  }
}
