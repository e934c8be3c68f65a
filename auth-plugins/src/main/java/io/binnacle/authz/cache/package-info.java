/// Support for authorizers that decide from cached API objects.
@NullMarked
package io.binnacle.authz.cache;

import org.jspecify.annotations.NullMarked;
