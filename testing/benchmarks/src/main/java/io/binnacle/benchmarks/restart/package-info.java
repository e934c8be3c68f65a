/// Measures how long a full store takes to start, and how much a snapshot slows down writes.
@NullMarked
package io.binnacle.benchmarks.restart;

import org.jspecify.annotations.NullMarked;
