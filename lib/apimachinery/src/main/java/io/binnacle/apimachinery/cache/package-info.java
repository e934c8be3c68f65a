/// A map of limited size, for caches whose keys clients control.
@NullMarked
package io.binnacle.apimachinery.cache;

import org.jspecify.annotations.NullMarked;
