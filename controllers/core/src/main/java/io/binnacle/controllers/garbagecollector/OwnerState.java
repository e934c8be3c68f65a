package io.binnacle.controllers.garbagecollector;

/// The state of an owner that an object refers to.
enum OwnerState {
  EXISTS,
  /// It exists, but its watch has not reported it yet.
  UNOBSERVED,
  /// It exists and waits for the deletion of its dependents.
  DELETES_DEPENDENTS,
  ABSENT,
  /// The server does not serve its kind, objects of its kind cannot own the dependent, or its name
  /// is invalid.
  UNKNOWN
}
