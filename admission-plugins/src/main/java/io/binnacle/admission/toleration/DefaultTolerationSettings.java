package io.binnacle.admission.toleration;

import io.binnacle.spi.Default;

/// The settings of the admission plugin `default-toleration-seconds`.
///
/// @param notReadySeconds how long Pods tolerate a node that is not ready;
///   `--default-not-ready-toleration-seconds` overrides it
/// @param unreachableSeconds how long Pods tolerate an unreachable node;
///   `--default-unreachable-toleration-seconds` overrides it
public record DefaultTolerationSettings(
    @Default("300") long notReadySeconds, @Default("300") long unreachableSeconds) {}
