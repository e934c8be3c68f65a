/// A server with controllers, for their tests.
@NullMarked
package io.binnacle.controllers.cluster;

import org.jspecify.annotations.NullMarked;
