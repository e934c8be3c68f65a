/// The commands of the command line, one class each.
@NullMarked
package io.binnacle.cli.command;

import org.jspecify.annotations.NullMarked;
