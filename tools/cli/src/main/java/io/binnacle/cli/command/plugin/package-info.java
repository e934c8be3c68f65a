/// The commands about plugins.
@NullMarked
package io.binnacle.cli.command.plugin;

import org.jspecify.annotations.NullMarked;
