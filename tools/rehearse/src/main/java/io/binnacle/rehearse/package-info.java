/// Runs a command against a copy of a cluster, and finds its consequences.
@NullMarked
package io.binnacle.rehearse;

import org.jspecify.annotations.NullMarked;
