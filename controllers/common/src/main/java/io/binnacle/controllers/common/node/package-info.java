/// The state of nodes, and which pods they can run.
@NullMarked
package io.binnacle.controllers.common.node;

import org.jspecify.annotations.NullMarked;
