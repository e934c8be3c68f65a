package io.binnacle.controllermanager;

import io.binnacle.controllermanager.fence.WriteFence;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/// A controller that the configuration enables.
///
/// @param name the name in the configuration
/// @param leaseName the Lease whose holder runs it
/// @param user the user that it acts as
/// @param fieldManager the program's name in `managedFields`
/// @param eventComponent the name of the component in its Events
/// @param mayStandBy whether a follower may create it and call its triggers, before its `start`
/// @param isSkippedFor whether it does not run if its first trigger is for this resource
/// @param isPaused whether its reconciliations must wait for now
/// @param creator creates an instance
/// @param onStarted receives each instance that has started, and the resources of its informers
public record EnabledController(
    String name,
    String leaseName,
    UserInfo user,
    String fieldManager,
    String eventComponent,
    boolean mayStandBy,
    Predicate<GroupVersionResource> isSkippedFor,
    BooleanSupplier isPaused,
    Creator creator,
    BiConsumer<Controller, List<GroupVersionResource>> onStarted) {

  /// Creates instances of a controller.
  @FunctionalInterface
  public interface Creator {
    /// @param informers returns the informer of a resource
    /// @param fence what all writes of the instance must pass
    Controller create(Function<GroupVersionResource, Informer> informers, WriteFence fence)
        throws SpiException;
  }
}
