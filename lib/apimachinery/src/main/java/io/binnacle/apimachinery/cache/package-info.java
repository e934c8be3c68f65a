/// Caches that stay bounded although clients control their keys.
@NullMarked
package io.binnacle.apimachinery.cache;

import org.jspecify.annotations.NullMarked;
