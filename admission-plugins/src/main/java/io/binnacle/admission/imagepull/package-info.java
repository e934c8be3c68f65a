/// The admission plugin AlwaysPullImages.
@NullMarked
package io.binnacle.admission.imagepull;

import org.jspecify.annotations.NullMarked;
