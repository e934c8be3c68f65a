/// The time of an embedded control plane: a test can advance it, and it tracks whether the server
/// has work left.
@NullMarked
package io.binnacle.controllermanager.time;

import org.jspecify.annotations.NullMarked;
