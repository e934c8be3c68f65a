/// The steps of a request with their durations, and the choice of requests to trace.
@NullMarked
package io.binnacle.kernel.trace;

import org.jspecify.annotations.NullMarked;
