package io.binnacle.cluster.upgrade;

import java.util.List;
import java.util.Optional;

/// The response to an upgrade or a rollback. The optional parts are missing if the cluster has the
/// version already.
public record VersionChangeResult(
    String from,
    String to,
    boolean changed,
    Optional<List<PreflightFinding>> blockers,
    Optional<List<PreflightFinding>> warnings,
    Optional<VersionDifferences> changes,
    VersionStatus status) {}
