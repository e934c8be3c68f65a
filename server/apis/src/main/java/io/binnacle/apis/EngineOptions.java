package io.binnacle.apis;

import static io.binnacle.apimachinery.features.FeatureGate.ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.EnumSet;
import java.util.Set;

/// Configures the kernel's generic operations for a Kubernetes version and its feature gates.
///
/// The options are not constants of [VersionChange], because half of them depend on a gate too.
/// Combining both here keeps versions and gates out of the operations.
public final class EngineOptions {
  private EngineOptions() {}

  public static Set<EngineOption> of(KubernetesFeatures features) {
    Set<EngineOption> options = EnumSet.noneOf(EngineOption.class);
    boolean allowsUnsafeDeletion = ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION.isEnabledIn(features);
    if (allowsUnsafeDeletion) {
      options.add(EngineOption.LISTS_UNREADABLE_OBJECTS);
    }
    if (VersionChange.PATCH_SYNTAX_CHECKED_FIRST.isIn(features)) {
      options.add(EngineOption.CHECKS_PATCH_SYNTAX_FIRST);
    }
    if (VersionChange.CREATE_ON_UPDATE_DROPS_DELETION.isIn(features)) {
      options.add(EngineOption.CREATES_WITHOUT_DELETION);
    }
    if (VersionChange.MANAGERS_KEPT_AFTER_FAILURE.isIn(features)) {
      options.add(EngineOption.KEEPS_MANAGERS_AFTER_FAILURE);
    }
    if (!VersionChange.DELETE_OPTIONS_BAD_REQUEST.isIn(features)) {
      options.add(EngineOption.FAILS_ON_MALFORMED_DELETE_OPTIONS);
    }
    if (VersionChange.UNSAFE_DELETION_FOLLOWS_GATE.isIn(features)) {
      options.add(
          allowsUnsafeDeletion
              ? EngineOption.DRY_RUNS_UNSAFE_DELETION
              : EngineOption.IGNORES_UNSAFE_DELETION);
    }
    if (VersionChange.STATUS_HAS_RESOURCE_VERSION.isIn(features)) {
      options.add(EngineOption.REPORTS_WRITTEN_VERSION);
    }
    if (VersionChange.PLAIN_MANAGED_FIELD_KEYS.isIn(features)) {
      options.add(EngineOption.WRITES_PLAIN_FIELD_KEYS);
    }
    if (VersionChange.PARTIAL_STRATEGIC_PATCH.isIn(features)) {
      options.add(EngineOption.PATCHES_ONLY_NAMED_FIELDS);
    }
    if (VersionChange.GET_VERSION_INVALID.isIn(features)) {
      options.add(EngineOption.VALIDATES_GET_VERSION);
    }
    if (VersionChange.RELATIVE_KEY_IN_ERRORS.isIn(features)) {
      options.add(EngineOption.SHOWS_RELATIVE_KEYS);
    }
    if (VersionChange.JSON_PAGE_NOT_FOUND.isIn(features)) {
      options.add(EngineOption.REPORTS_UNKNOWN_PATHS_AS_STATUS);
    }
    if (FeatureGate.SHARDED_LIST_AND_WATCH.isEnabledIn(features)) {
      options.add(EngineOption.SELECTS_SHARDS);
    }
    return HashTables.setOf(options);
  }
}
