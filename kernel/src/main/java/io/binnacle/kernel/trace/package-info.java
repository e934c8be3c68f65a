/// The steps of requests and their durations: for the log of slow requests, for metrics, and for
/// traces that are sent to a collector.
@NullMarked
package io.binnacle.kernel.trace;

import org.jspecify.annotations.NullMarked;
