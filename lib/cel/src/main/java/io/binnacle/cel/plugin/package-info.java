/// CEL expressions for plugins.
@NullMarked
package io.binnacle.cel.plugin;

import org.jspecify.annotations.NullMarked;
