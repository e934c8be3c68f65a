/// SHA-256 digests, and hash tables for keys that clients choose. Pure.
@NullMarked
package io.binnacle.apimachinery.hash;

import org.jspecify.annotations.NullMarked;
