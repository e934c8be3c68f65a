/// Allows no request: for tests.
@NullMarked
package io.binnacle.authz.alwaysdeny;

import org.jspecify.annotations.NullMarked;
