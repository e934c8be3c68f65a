/// Creates the ResourceClaims of pods from templates, and frees the devices when pods have ended.
@NullMarked
package io.binnacle.controllers.resourceclaim;

import org.jspecify.annotations.NullMarked;
