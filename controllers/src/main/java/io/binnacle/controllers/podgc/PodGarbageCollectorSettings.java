package io.binnacle.controllers.podgc;

import io.binnacle.spi.Default;
import java.time.Duration;

/// The settings.
///
/// @param terminatedPodGcThreshold how many ended pods may exist before the oldest are deleted; 0
///   for any number
/// @param orphanQuarantine how long a node must be missing before its pods are deleted; not
///   configurable upstream
record PodGarbageCollectorSettings(
    @Default("12500") int terminatedPodGcThreshold, @Default("40s") Duration orphanQuarantine) {}
