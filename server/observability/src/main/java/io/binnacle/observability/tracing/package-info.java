/// Exports traces to an OpenTelemetry collector.
@NullMarked
package io.binnacle.observability.tracing;

import org.jspecify.annotations.NullMarked;
