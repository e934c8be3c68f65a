/// Prints objects as the Tables that `kubectl get` shows.
@NullMarked
package io.binnacle.apimachinery.table;

import org.jspecify.annotations.NullMarked;
