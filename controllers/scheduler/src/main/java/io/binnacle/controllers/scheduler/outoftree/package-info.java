/// Runs the filter and score plugins of drop-in jars in the scheduling framework.
@NullMarked
package io.binnacle.controllers.scheduler.outoftree;

import org.jspecify.annotations.NullMarked;
