package io.binnacle.controllers.podgc;

import io.binnacle.spi.Default;
import java.time.Duration;

/// The settings.
///
/// @param terminatedPodGcThreshold the number of terminated Pods above which the oldest are
///   deleted; 0 means no limit
/// @param orphanQuarantine how long a node must be missing before its Pods are deleted; not
///   configurable in kube-controller-manager
public record PodGarbageCollectorSettings(
    @Default("12500") int terminatedPodGcThreshold, @Default("40s") Duration orphanQuarantine) {}
