/// Parses the flags of the settings, for commands and for embedded servers.
@NullMarked
package io.binnacle.settings.flags;

import org.jspecify.annotations.NullMarked;
