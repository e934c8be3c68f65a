/// The admission plugin PodNodeSelector.
@NullMarked
package io.binnacle.admission.nodeselector;

import org.jspecify.annotations.NullMarked;
