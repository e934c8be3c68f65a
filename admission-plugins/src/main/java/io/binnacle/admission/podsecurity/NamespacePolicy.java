package io.binnacle.admission.podsecurity;

/// The levels that apply to the pods of a namespace.
///
/// @param enforce pods that violate it are refused
/// @param audit violations are noted in the audit log
/// @param warn clients are warned of violations
record NamespacePolicy(LevelVersion enforce, LevelVersion audit, LevelVersion warn) {

  LevelVersion in(Mode mode) {
    return switch (mode) {
      case ENFORCE -> enforce;
      case AUDIT -> audit;
      case WARN -> warn;
    };
  }

  boolean isPrivileged() {
    return enforce.isPrivileged() && audit.isPrivileged() && warn.isPrivileged();
  }

  boolean isEquivalent(NamespacePolicy other) {
    return enforce.isEquivalent(other.enforce)
        && audit.isEquivalent(other.audit)
        && warn.isEquivalent(other.warn);
  }
}
