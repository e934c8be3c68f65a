/// Puts load on the built jar, which runs as a child process, and measures the processor time that
/// each operation costs it.
@NullMarked
package io.binnacle.benchmarks.load;

import org.jspecify.annotations.NullMarked;
