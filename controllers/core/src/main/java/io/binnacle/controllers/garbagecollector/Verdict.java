package io.binnacle.controllers.garbagecollector;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The decision of the garbage collector about an object with owners.
sealed interface Verdict {

  /// The object is kept.
  record Keep() implements Verdict {}

  /// The object is kept, but its references to some owners are removed.
  ///
  /// @param owners their uids
  record Release(Set<String> owners) implements Verdict {}

  /// The object is deleted.
  ///
  /// @param policy the `propagationPolicy`
  record Delete(String policy) implements Verdict {}

  /// @param owners all owners of the object with their states, none of which is unknown
  /// @param hasDependents whether the object itself owns others
  /// @param deletionPolicy the policy that the object's own finalizers ask for
  static Verdict of(
      Map<OwnerRef, OwnerState> owners, boolean hasDependents, String deletionPolicy) {
    if (owners.isEmpty()) {
      return new Keep();
    }
    Collection<OwnerState> states = owners.values();
    if (states.contains(OwnerState.EXISTS) || states.contains(OwnerState.UNOBSERVED)) {
      // An owner that waits for the deletion of its dependents would wait forever for an object
      // that is kept.
      Set<String> others =
          owners.entrySet().stream()
              .filter(
                  owner ->
                      owner.getValue() == OwnerState.ABSENT
                          || owner.getValue() == OwnerState.DELETES_DEPENDENTS)
              .map(owner -> owner.getKey().uid())
              .collect(Collectors.toSet());
      return others.isEmpty() ? new Keep() : new Release(others);
    }
    if (states.contains(OwnerState.DELETES_DEPENDENTS) && hasDependents) {
      return new Delete("Foreground");
    }
    return new Delete(deletionPolicy);
  }
}
