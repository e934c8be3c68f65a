/// Simulates nodes and the pods on them, without running containers.
@NullMarked
package io.binnacle.controllers.hollownode;

import org.jspecify.annotations.NullMarked;
