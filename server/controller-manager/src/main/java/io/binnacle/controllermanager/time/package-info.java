/// The time of an embedded control plane, which a test can advance and which tracks whether the
/// server has work left; and scopes whose threads count as such work.
@NullMarked
package io.binnacle.controllermanager.time;

import org.jspecify.annotations.NullMarked;
