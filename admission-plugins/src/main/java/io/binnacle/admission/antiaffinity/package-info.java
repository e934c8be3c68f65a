/// The admission plugin LimitPodHardAntiAffinityTopology.
@NullMarked
package io.binnacle.admission.antiaffinity;

import org.jspecify.annotations.NullMarked;
