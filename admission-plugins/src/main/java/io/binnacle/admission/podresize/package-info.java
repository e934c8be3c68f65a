/// The admission plugin PodResizeValidator.
@NullMarked
package io.binnacle.admission.podresize;

import org.jspecify.annotations.NullMarked;
