/// The interface through which a kind prepares and validates its objects.
@NullMarked
package io.binnacle.kernel.strategy;

import org.jspecify.annotations.NullMarked;
