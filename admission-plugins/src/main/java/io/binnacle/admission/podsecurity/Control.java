package io.binnacle.admission.podsecurity;

import java.util.Optional;
import java.util.TreeMap;

/// A control of the Pod Security Standards: the checks that are in force from certain versions on.
///
/// @param checks the checks by the first minor version in which they apply
/// @param replacedFrom the first minor version in which the level `restricted` has a stricter
///   control in place of this one
record Control(TreeMap<Integer, Check> checks, int replacedFrom) {

  /// Returns a control that exists since a minor version.
  static Control since(int minor, Check check) {
    return new Control(new TreeMap<>(), Integer.MAX_VALUE).changed(minor, check);
  }

  /// Returns this control with another check from a minor version on.
  Control changed(int minor, Check check) {
    TreeMap<Integer, Check> more = new TreeMap<>(checks);
    more.put(minor, check);
    return new Control(more, replacedFrom);
  }

  Control replacedFrom(int minor) {
    return new Control(checks, minor);
  }

  /// Returns the check that applies in a minor version.
  Optional<Check> in(int minor) {
    return Optional.ofNullable(checks.floorEntry(minor)).map(entry -> entry.getValue());
  }
}
