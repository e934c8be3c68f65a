/// The parts of a Node that several components must interpret alike.
@NullMarked
package io.binnacle.kinds.node;

import org.jspecify.annotations.NullMarked;
