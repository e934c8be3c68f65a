/// The command that runs the benchmarks.
@NullMarked
package io.binnacle.benchmarks;

import org.jspecify.annotations.NullMarked;
