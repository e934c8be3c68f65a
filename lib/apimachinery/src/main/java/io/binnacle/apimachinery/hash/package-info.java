/// SHA-256 digests. Pure.
@NullMarked
package io.binnacle.apimachinery.hash;

import org.jspecify.annotations.NullMarked;
