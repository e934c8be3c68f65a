/// Access to the store's keys below `/binnacle`, through which servers coordinate.
@NullMarked
package io.binnacle.cluster.store;

import org.jspecify.annotations.NullMarked;
