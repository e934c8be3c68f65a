/// Values that are computed when they are first needed. Pure.
@NullMarked
package io.binnacle.apimachinery.lazy;

import org.jspecify.annotations.NullMarked;
