/// Puts load on Binnacle and on upstream Kubernetes, which run as child processes, and measures
/// their CPU time, latency and memory.
@NullMarked
package io.binnacle.benchmarks.load;

import org.jspecify.annotations.NullMarked;
