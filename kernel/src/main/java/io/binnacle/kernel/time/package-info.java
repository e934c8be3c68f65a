/// The time of a server, and the threads and timers of its background work.
@NullMarked
package io.binnacle.kernel.time;

import org.jspecify.annotations.NullMarked;
