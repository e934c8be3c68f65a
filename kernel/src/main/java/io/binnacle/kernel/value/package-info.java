/// Operations on the SPI's JSON tree that several packages need. Pure.
@NullMarked
package io.binnacle.kernel.value;

import org.jspecify.annotations.NullMarked;
