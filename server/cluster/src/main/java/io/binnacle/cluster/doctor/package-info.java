/// Finds the problems of a cluster, for `binnacle doctor`, `status`, the log and the metrics.
///
/// Each server checks itself, and keeps the result and its settings in the store as a
/// [ServerReport]. [Doctor] combines the reports, so it needs no connections between servers and
/// still has the last reports without a quorum. A [Survey] makes all servers report again, and
/// measures their clocks. [DoctorMonitor] logs the changes, and decides when a survey is due.
@NullMarked
package io.binnacle.cluster.doctor;

import org.jspecify.annotations.NullMarked;
