/// The pods that wait for a node.
@NullMarked
package io.binnacle.controllers.scheduler.queue;

import org.jspecify.annotations.NullMarked;
