/// Measures a cluster that loses its leader: how long it accepts no writes, and how much data it
/// holds meanwhile.
@NullMarked
package io.binnacle.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
