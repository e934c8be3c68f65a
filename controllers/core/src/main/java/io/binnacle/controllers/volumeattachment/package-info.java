/// Attaches CSI volumes to the nodes of the pods that use them, and detaches them afterwards.
@NullMarked
package io.binnacle.controllers.volumeattachment;

import org.jspecify.annotations.NullMarked;
