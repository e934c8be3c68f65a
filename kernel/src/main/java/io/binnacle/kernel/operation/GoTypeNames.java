package io.binnacle.kernel.operation;

import io.binnacle.spi.model.GroupVersionKind;

/// Names kinds as kube-apiserver's error messages do. Pure.
public final class GoTypeNames {
  private GoTypeNames() {}

  /// How Go prints a pointer to one of upstream's internal types.
  public static String of(GroupVersionKind kind) {
    return "*" + internalPackage(kind.group()) + "." + kind.kind();
  }

  /// The Go package of a group's internal types.
  public static String internalPackage(String group) {
    int dot = group.indexOf('.');
    return group.isEmpty() ? "core" : dot < 0 ? group : group.substring(0, dot);
  }
}
