/// The verbs get, list and watch.
@NullMarked
package io.binnacle.kernel.read;

import org.jspecify.annotations.NullMarked;
