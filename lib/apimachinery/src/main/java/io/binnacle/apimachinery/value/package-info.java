/// Operations on the SPI's JSON tree that several packages need. Pure.
@NullMarked
package io.binnacle.apimachinery.value;

import org.jspecify.annotations.NullMarked;
