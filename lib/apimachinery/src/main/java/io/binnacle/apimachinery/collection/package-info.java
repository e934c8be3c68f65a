/// Collections that the JDK lacks.
@NullMarked
package io.binnacle.apimachinery.collection;

import org.jspecify.annotations.NullMarked;
