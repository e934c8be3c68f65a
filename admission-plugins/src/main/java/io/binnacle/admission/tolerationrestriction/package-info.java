/// The admission plugin PodTolerationRestriction.
@NullMarked
package io.binnacle.admission.tolerationrestriction;

import org.jspecify.annotations.NullMarked;
