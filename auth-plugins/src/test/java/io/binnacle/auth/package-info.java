/// What the tests of authenticators and authorizers share.
@NullMarked
package io.binnacle.auth;

import org.jspecify.annotations.NullMarked;
