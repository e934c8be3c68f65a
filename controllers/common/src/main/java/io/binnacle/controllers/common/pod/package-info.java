/// The state of pods, and indexes of them.
@NullMarked
package io.binnacle.controllers.common.pod;

import org.jspecify.annotations.NullMarked;
