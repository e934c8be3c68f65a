/// Authenticates users by tokens or passwords from a file.
@NullMarked
package io.binnacle.auth.token;

import org.jspecify.annotations.NullMarked;
