/// Lets a webhook authorize requests, by SubjectAccessReviews.
@NullMarked
package io.binnacle.authz.webhook;

import org.jspecify.annotations.NullMarked;
