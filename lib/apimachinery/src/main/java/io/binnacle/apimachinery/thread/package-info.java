/// Threads that exist only while they have work.
@NullMarked
package io.binnacle.apimachinery.thread;

import org.jspecify.annotations.NullMarked;
