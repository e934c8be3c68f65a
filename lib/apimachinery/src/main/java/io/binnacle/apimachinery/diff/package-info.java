/// The differences between two objects, to be shown to people.
@NullMarked
package io.binnacle.apimachinery.diff;

import org.jspecify.annotations.NullMarked;
