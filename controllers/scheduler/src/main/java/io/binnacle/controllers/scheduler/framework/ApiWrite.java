package io.binnacle.controllers.scheduler.framework;

import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.views.client.TypedClient;

/// A request that a plugin has decided on. A worker sends it later, since plugins must not block.
@FunctionalInterface
public interface ApiWrite {
  void run(TypedClient client) throws ApiFailure;
}
