/// The page `/binnacle/ui`, and the figures that it reads beside those of other paths.
@NullMarked
package io.binnacle.observability.dashboard;

import org.jspecify.annotations.NullMarked;
