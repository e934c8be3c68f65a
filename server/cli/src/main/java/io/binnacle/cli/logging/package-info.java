/// Logging to standard error, configured by code.
@NullMarked
package io.binnacle.cli.logging;

import org.jspecify.annotations.NullMarked;
