/// Whether an object is healthy, and why not, judged by the object alone.
@NullMarked
package io.binnacle.dashboard.health;

import org.jspecify.annotations.NullMarked;
