package io.binnacle.controllermanager;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.ObjectReader.Following;
import io.binnacle.spi.ObjectReader.Observer;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import java.util.function.BiFunction;

/// The parts of the server that controllers need.
///
/// @param self the server's own client
/// @param clients makes a client that acts as a user, with a field manager
/// @param informerSource reports the objects of a resource and their changes; the resource need not
///   be served yet
/// @param bootstrap creates the objects that a controller needs
public record ControllerDependencies(
    ControllerClient self,
    BiFunction<UserInfo, String, ControllerClient> clients,
    BiFunction<GroupVersionResource, Observer, Following> informerSource,
    Bootstrap bootstrap,
    WorkQueueMetrics metrics,
    ServerTime time) {

  /// Creates objects that a controller needs, such as its roles.
  @FunctionalInterface
  public interface Bootstrap {
    void create(BootstrapObjects objects) throws SpiException, InterruptedException;
  }
}
