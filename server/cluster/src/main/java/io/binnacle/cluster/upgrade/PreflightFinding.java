package io.binnacle.cluster.upgrade;

import com.fasterxml.jackson.annotation.JsonIgnore;

/// Something that an administrator should know before a [VersionStep].
///
/// @param check identifies the check, for scripts
/// @param isBlocker whether it prevents the step; not in JSON, where a [VersionChangeResult] has
///   two lists
public record PreflightFinding(String check, @JsonIgnore boolean isBlocker, String message) {}
