/// What operators see of a server: its metrics, and the files in `docs` that use them.
@NullMarked
package io.binnacle.servertests.monitoring;

import org.jspecify.annotations.NullMarked;
