/// Threads that exist only while they have work, and loops that run on virtual threads.
@NullMarked
package io.binnacle.apimachinery.thread;

import org.jspecify.annotations.NullMarked;
