package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.spi.model.GroupVersionKind;

/// Names kinds as kube-apiserver's error messages do. Pure.
public final class GoTypeNames {
  private GoTypeNames() {}

  /// How Go prints a pointer to one of upstream's internal types.
  public static String of(GroupVersionKind kind) {
    return "*" + BuiltInSchemas.goPackage(kind.group()) + "." + kind.kind();
  }
}
