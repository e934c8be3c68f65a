/// The server's part of `binnacle undelete`: finds what was deleted, and stores single objects
/// again. The command decides which, and in what order.
@NullMarked
package io.binnacle.undelete;

import org.jspecify.annotations.NullMarked;
