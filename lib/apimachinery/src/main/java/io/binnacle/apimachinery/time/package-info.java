/// Durations in Go's syntax. Pure.
@NullMarked
package io.binnacle.apimachinery.time;

import org.jspecify.annotations.NullMarked;
