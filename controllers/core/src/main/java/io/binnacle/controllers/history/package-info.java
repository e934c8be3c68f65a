/// Records the templates of StatefulSets and DaemonSets as ControllerRevisions.
@NullMarked
package io.binnacle.controllers.history;

import org.jspecify.annotations.NullMarked;
