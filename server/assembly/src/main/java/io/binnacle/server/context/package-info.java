/// The objects that exist before startup and that all its steps share.
@NullMarked
package io.binnacle.server.context;

import org.jspecify.annotations.NullMarked;
