/// The parts of a pod that several components must interpret alike: resources and tolerations.
@NullMarked
package io.binnacle.kinds.pod;

import org.jspecify.annotations.NullMarked;
