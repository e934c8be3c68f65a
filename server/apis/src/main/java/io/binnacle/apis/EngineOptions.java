package io.binnacle.apis;

import static io.binnacle.apimachinery.features.FeatureGate.ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.EnumSet;
import java.util.Set;

/// Configures the kernel's generic operations for a Kubernetes version and its feature gates.
public final class EngineOptions {
  private EngineOptions() {}

  public static Set<EngineOption> of(KubernetesFeatures features) {
    Set<EngineOption> options = EnumSet.noneOf(EngineOption.class);
    boolean allowsUnsafeDeletion = ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION.isEnabledIn(features);
    if (allowsUnsafeDeletion) {
      options.add(EngineOption.LISTS_UNREADABLE_OBJECTS);
    }
    // Before 1.37, Binnacle allows unsafe deletions regardless of the gate.
    if (features.version().isAtLeast(1, 37)) {
      options.add(EngineOption.CHECKS_PATCH_SYNTAX_FIRST);
      options.add(EngineOption.CREATES_WITHOUT_DELETION);
      options.add(EngineOption.KEEPS_MANAGERS_AFTER_FAILURE);
      options.add(
          allowsUnsafeDeletion
              ? EngineOption.DRY_RUNS_UNSAFE_DELETION
              : EngineOption.IGNORES_UNSAFE_DELETION);
    }
    return HashTables.setOf(options);
  }
}
