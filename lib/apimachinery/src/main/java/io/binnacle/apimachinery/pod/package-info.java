/// The parts of a pod that several components must interpret alike: resources and tolerations.
@NullMarked
package io.binnacle.apimachinery.pod;

import org.jspecify.annotations.NullMarked;
