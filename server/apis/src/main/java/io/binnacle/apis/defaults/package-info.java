/// Applies the defaults that the kinds declare.
@NullMarked
package io.binnacle.apis.defaults;

import org.jspecify.annotations.NullMarked;
