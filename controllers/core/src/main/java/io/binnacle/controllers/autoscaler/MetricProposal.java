package io.binnacle.controllers.autoscaler;

import io.binnacle.views.autoscaling.v2.MetricStatus;

/// The number of replicas that one metric of an autoscaler requires.
///
/// @param replicas the number of replicas
/// @param description the name of the metric in Events
/// @param status the entry in `status.currentMetrics`
record MetricProposal(int replicas, String description, MetricStatus status) {}
