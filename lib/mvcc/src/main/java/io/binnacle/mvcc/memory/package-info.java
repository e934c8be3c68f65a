/// The storage backend `memory`, for ephemeral servers and embedded control planes.
@NullMarked
package io.binnacle.mvcc.memory;

import org.jspecify.annotations.NullMarked;
