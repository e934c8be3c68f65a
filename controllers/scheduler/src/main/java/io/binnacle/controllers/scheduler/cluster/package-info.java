/// The scheduler's cache of nodes and pods, with their fields parsed.
@NullMarked
package io.binnacle.controllers.scheduler.cluster;

import org.jspecify.annotations.NullMarked;
