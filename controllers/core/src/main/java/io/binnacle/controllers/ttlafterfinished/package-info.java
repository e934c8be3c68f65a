/// Deletes Jobs some time after they have ended.
@NullMarked
package io.binnacle.controllers.ttlafterfinished;

import org.jspecify.annotations.NullMarked;
