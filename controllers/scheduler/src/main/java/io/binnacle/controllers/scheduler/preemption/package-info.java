/// Preemption: evicts pods so that others with a higher priority can run.
@NullMarked
package io.binnacle.controllers.scheduler.preemption;

import org.jspecify.annotations.NullMarked;
