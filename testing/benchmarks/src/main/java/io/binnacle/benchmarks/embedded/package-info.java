/// Measures what control planes within a program cost.
@NullMarked
package io.binnacle.benchmarks.embedded;

import org.jspecify.annotations.NullMarked;
