package io.binnacle.controllers.hollownode;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller `hollow-nodes`.
public final class HollowNodesPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(new HollowNodesFactory());
  }
}
