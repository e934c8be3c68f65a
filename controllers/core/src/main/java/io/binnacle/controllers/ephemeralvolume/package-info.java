/// Creates the claims of ephemeral volumes.
@NullMarked
package io.binnacle.controllers.ephemeralvolume;

import org.jspecify.annotations.NullMarked;
