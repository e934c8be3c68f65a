package io.binnacle.controllers.scheduler.framework;

import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;

/// A request that a plugin has decided on. A worker sends it later, since plugins must not block.
@FunctionalInterface
public interface ApiWrite {
  void run(ControllerClient client) throws ApiFailure;
}
