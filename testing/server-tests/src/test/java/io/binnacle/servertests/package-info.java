/// Rules that hold for the whole product.
@NullMarked
package io.binnacle.servertests;

import org.jspecify.annotations.NullMarked;
