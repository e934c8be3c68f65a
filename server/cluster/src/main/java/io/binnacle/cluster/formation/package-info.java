/// Keeps the servers of `--servers` one cluster.
///
/// Servers request each other's [ServerState]. One without data checks [JoinConditions] before it
/// joins. One with data runs a [ClusterMonitor], which reports a [SplitBrain] and fences the newer
/// side with [FencedBackend].
@NullMarked
package io.binnacle.cluster.formation;

import org.jspecify.annotations.NullMarked;
