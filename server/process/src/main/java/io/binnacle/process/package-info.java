/// What concerns the whole process: its heap, its end after a fatal error, and the location of its
/// jar.
@NullMarked
package io.binnacle.process;

import org.jspecify.annotations.NullMarked;
