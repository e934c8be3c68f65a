/// Merges flags, `BINNACLE_*` variables, the configuration file and defaults into the effective
/// configuration.
@NullMarked
package io.binnacle.settings;

import org.jspecify.annotations.NullMarked;
