/// Values that are computed when they are first needed. Pure.
@NullMarked
package io.binnacle.kernel.lazy;

import org.jspecify.annotations.NullMarked;
