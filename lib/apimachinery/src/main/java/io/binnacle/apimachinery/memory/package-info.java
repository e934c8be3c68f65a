/// The budget from which requests reserve memory before they use it.
@NullMarked
package io.binnacle.apimachinery.memory;

import org.jspecify.annotations.NullMarked;
