/// What the tests of authorizers share.
@NullMarked
package io.binnacle.authz;

import org.jspecify.annotations.NullMarked;
