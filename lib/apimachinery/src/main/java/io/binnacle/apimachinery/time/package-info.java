/// Durations in Go's syntax and in that of flags. Pure.
@NullMarked
package io.binnacle.apimachinery.time;

import org.jspecify.annotations.NullMarked;
