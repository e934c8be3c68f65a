/// The admission plugins AlwaysAdmit and AlwaysDeny.
@NullMarked
package io.binnacle.admission.unconditional;

import org.jspecify.annotations.NullMarked;
