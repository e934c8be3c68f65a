/// Authenticates users by tokens that a webhook reviews.
@NullMarked
package io.binnacle.auth.webhook;

import org.jspecify.annotations.NullMarked;
