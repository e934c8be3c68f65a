/// The page `/binnacle/ui`, and the figures that it reads beside those of other paths.
@NullMarked
package io.binnacle.kernel.ui;

import org.jspecify.annotations.NullMarked;
