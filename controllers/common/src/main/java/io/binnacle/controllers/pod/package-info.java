/// What several controllers need of pods, nodes, and the endpoints of Services.
@NullMarked
package io.binnacle.controllers.pod;

import org.jspecify.annotations.NullMarked;
