package io.binnacle.controllers.garbagecollector;

import io.binnacle.views.AnyObject;
import java.util.List;

/// The state of the deletion of an object.
enum Deletion {
  NONE,
  /// Its dependents must lose their reference to it first.
  ORPHANS_DEPENDENTS,
  /// The dependents that block its deletion must be gone first.
  DELETES_DEPENDENTS,
  /// It is being deleted without waiting for its dependents.
  IN_BACKGROUND;

  /// The finalizer of an object that is deleted with the policy `Orphan`.
  static final String ORPHAN = "orphan";

  /// The finalizer of an object that is deleted with the policy `Foreground`.
  static final String FOREGROUND = "foregroundDeletion";

  static Deletion of(AnyObject object) {
    if (!object.isBeingDeleted()) {
      return NONE;
    }
    List<String> finalizers = object.metadata().finalizers();
    if (finalizers.contains(ORPHAN)) {
      return ORPHANS_DEPENDENTS;
    }
    return finalizers.contains(FOREGROUND) ? DELETES_DEPENDENTS : IN_BACKGROUND;
  }

  /// Returns the `propagationPolicy` that the finalizers of an object ask for.
  static String policyOf(List<String> finalizers) {
    if (finalizers.contains(ORPHAN)) {
      return "Orphan";
    }
    return finalizers.contains(FOREGROUND) ? "Foreground" : "Background";
  }
}
