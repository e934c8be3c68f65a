/// Merges flags, `BINNACLE_*` variables, the configuration file and defaults into the effective
/// configuration.
@NullMarked
package io.binnacle.cli.configuration;

import org.jspecify.annotations.NullMarked;
