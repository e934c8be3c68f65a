/// The checks that features add to `/healthz`, `/livez` and `/readyz`.
@NullMarked
package io.binnacle.kernel.health;

import org.jspecify.annotations.NullMarked;
