package io.binnacle.spi;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Implemented by extensions that need certain API objects to exist, such as the default roles of
/// RBAC.
///
/// Prefer [Plugin#manifests] for objects that do not depend on the configuration. The server labels
/// these in the same way, and calls [#reconcile] only when all servers have the same jar, and no
/// higher version has been installed. It deletes them only for `binnacle plugins uninstall`. It
/// creates missing ones before it reports ready, or for a controller before it starts that.
///
/// If an object of a controller is invalid, the server logs an error and does not start that
/// controller. An invalid object of any other extension fails the startup of a single server, and a
/// server of a cluster reports it in `doctor`.
public interface BootstrapObjects {

  /// Returns the objects, with `apiVersion`, `kind` and `metadata.name`; namespaces before the
  /// objects in them.
  List<ObjectValue> bootstrapObjects();

  /// Returns the object to store when one with its name already exists: `existing` unchanged, or
  /// with the additions of an upgrade.
  ///
  /// @param wanted the object as [#bootstrapObjects] returned it
  /// @param existing the object as stored
  default ObjectValue reconcile(ObjectValue wanted, ObjectValue existing) {
    return existing;
  }
}
