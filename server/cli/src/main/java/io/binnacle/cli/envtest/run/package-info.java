/// The command `envtest`, which runs a test command and hosts the control planes that it starts.
@NullMarked
package io.binnacle.cli.envtest.run;

import org.jspecify.annotations.NullMarked;
