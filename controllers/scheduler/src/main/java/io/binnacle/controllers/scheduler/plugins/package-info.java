/// The scheduling plugins, with upstream's names and reasons.
@NullMarked
package io.binnacle.controllers.scheduler.plugins;

import org.jspecify.annotations.NullMarked;
