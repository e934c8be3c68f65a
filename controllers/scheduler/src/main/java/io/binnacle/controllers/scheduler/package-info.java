/// The scheduler: assigns pods to nodes.
@NullMarked
package io.binnacle.controllers.scheduler;

import org.jspecify.annotations.NullMarked;
