/// Microbenchmarks of the server's parts, and the command that runs all benchmarks.
@NullMarked
package io.binnacle.benchmarks;

import org.jspecify.annotations.NullMarked;
