/// The controller that enlarges volumes when their claims request more storage.
@NullMarked
package io.binnacle.controllers.volumeexpander;

import org.jspecify.annotations.NullMarked;
