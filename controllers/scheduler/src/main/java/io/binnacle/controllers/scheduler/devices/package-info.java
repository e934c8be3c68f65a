/// The scheduling plugin for devices: allocates them to ResourceClaims.
@NullMarked
package io.binnacle.controllers.scheduler.devices;

import org.jspecify.annotations.NullMarked;
