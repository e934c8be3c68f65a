package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that attaches and detaches volumes.
public final class AttachDetachPlugin implements Plugin {

  /// @param disableForceDetachOnTimeout whether volumes stay attached to a failed node until an
  ///   administrator adds the out-of-service taint
  record Settings(@Default("false") boolean disableForceDetachOnTimeout) {}

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "persistentvolume-attach-detach-controller",
            List.of("attachdetach"),
            "attachdetach-controller",
            Settings.class,
            AttachDetachController::new));
  }
}
