/// Caches that stay bounded although clients control their keys, and helpers of the watch cache.
@NullMarked
package io.binnacle.apimachinery.cache;

import org.jspecify.annotations.NullMarked;
