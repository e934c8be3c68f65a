/** The jar's main class, compiled for Java 8, so that it can start the server on a newer Java. */
@NullMarked
package io.binnacle.launcher;

import org.jspecify.annotations.NullMarked;
