package io.binnacle.controllermanager;

import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// A controller that the configuration enables.
///
/// @param name the name in the configuration
/// @param leaseName the Lease whose holder runs it
/// @param eventComponent the name of the component in its Events
/// @param mayStandBy whether a follower may create it and call its triggers, before its `start`
/// @param isSkippedFor whether it does not run if its first trigger is for this resource
/// @param isPaused whether its reconciliations must wait for now
/// @param creator creates an instance
/// @param onStarted receives the resources of the informers of each instance that has started
public record EnabledController(
    String name,
    String leaseName,
    String eventComponent,
    boolean mayStandBy,
    Predicate<GroupVersionResource> isSkippedFor,
    BooleanSupplier isPaused,
    Creator creator,
    Consumer<List<GroupVersionResource>> onStarted) {

  /// Creates instances of a controller.
  @FunctionalInterface
  public interface Creator {
    /// @param informers returns the informer of a resource
    /// @param fence what all writes of the instance must pass
    Created create(Function<GroupVersionResource, Informer> informers, WriteFence fence)
        throws SpiException;
  }

  /// An instance, and what the server keeps for it.
  public interface Created {
    Controller controller();

    /// Returns the client for reconciliations, which acts as the controller's user.
    ControllerClient client();

    /// Creates the objects that the controller needs, such as its service account and its roles.
    void install() throws SpiException, InterruptedException;

    /// @throws SpiException unless the controller may have an informer of the resource
    void requireWatch(GroupVersionResource resource) throws SpiException;

    /// Ends the meters and the file watches of the instance, which has been closed.
    void release();
  }
}
