/// The time of a server: the system's, or one that a test can advance and that tracks whether the
/// server has work left.
@NullMarked
package io.binnacle.kernel.time;

import org.jspecify.annotations.NullMarked;
