/// Measures how long a cluster that loses its leader or its quorum accepts no writes.
@NullMarked
package io.binnacle.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
