/// The admission plugin PodTopologyLabels.
@NullMarked
package io.binnacle.admission.topology;

import org.jspecify.annotations.NullMarked;
