package io.binnacle.spi;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Implemented by extensions that need certain API objects to exist, such as the default roles of
/// RBAC.
///
/// The server creates them through its ordinary request pipeline before it reports ready.
///
/// The objects must be of built-in kinds: a controller can return a CRD, but must create custom
/// resources when it reconciles. If an object of a controller is invalid, the server logs an error
/// and does not start that controller. An invalid object of any other extension fails startup.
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
