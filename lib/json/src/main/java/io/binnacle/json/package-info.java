/// Binds Binnacle's own JSON to records, with Jackson.
@NullMarked
package io.binnacle.json;

import org.jspecify.annotations.NullMarked;
