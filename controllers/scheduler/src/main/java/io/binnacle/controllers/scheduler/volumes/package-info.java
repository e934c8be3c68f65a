/// The scheduling plugins for volumes.
@NullMarked
package io.binnacle.controllers.scheduler.volumes;

import org.jspecify.annotations.NullMarked;
