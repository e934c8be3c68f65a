/// Logging to standard error, configured by code.
@NullMarked
package io.binnacle.process.logging;

import org.jspecify.annotations.NullMarked;
