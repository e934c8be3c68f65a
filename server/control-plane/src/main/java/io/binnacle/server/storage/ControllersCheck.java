package io.binnacle.server.storage;

import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.release.ControllersMarker;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Store;

/// Keeps the controllers from starting unasked on objects that never had any: the garbage collector
/// would delete some, and the other controllers would create Pods for them.
final class ControllersCheck {
  private static final String GARBAGE_COLLECTOR = "garbage-collector-controller";

  private ControllersCheck() {}

  /// Must precede the first write of an object. Waits for a quorum.
  ///
  /// @throws StartException naming the flags with which the administrator decides
  static void run(Store store, ControllerOptions controllers)
      throws SpiException, InterruptedException {
    // Objects first: another server writes the marker before its first object.
    boolean hasObjects = StoreRetries.whileUnavailable(() -> InternalKeys.hasObjects(store));
    if (StoreRetries.whileUnavailable(() -> ControllersMarker.exists(store))) {
      return;
    }
    if (hasObjects && !controllers.impliedFlags().isEmpty()) {
      throw new StartException(
          ErrorKind.CALLER,
          "this cluster was created without controllers, which would now create and delete"
              + " objects; start once with "
              + String.join(" ", controllers.impliedFlags())
              + " to enable them, or always with --controllers='-*' --scheduler=false --nodes=0");
    }
    if (!hasObjects || controllers.includes(GARBAGE_COLLECTOR)) {
      StoreRetries.whileUnavailable(() -> ControllersMarker.put(store));
    }
  }
}
