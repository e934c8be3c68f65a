/**
 * A compiler for Maven that starts the toolchain's javac once, instead of twice for each module.
 */
@NullMarked
package io.binnacle.javac;

import org.jspecify.annotations.NullMarked;
