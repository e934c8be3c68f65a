/// The command `rehearse`.
@NullMarked
package io.binnacle.cli.rehearse;

import org.jspecify.annotations.NullMarked;
