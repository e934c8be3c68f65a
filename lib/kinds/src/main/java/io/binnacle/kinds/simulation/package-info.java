/// Recognizes the volumes and addresses that Binnacle simulates for hollow nodes.
@NullMarked
package io.binnacle.kinds.simulation;

import org.jspecify.annotations.NullMarked;
