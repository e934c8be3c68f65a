/// Mutating and validating admission webhooks: matches requests with the webhooks of the stored
/// configurations, calls those webhooks and applies the patches in their responses.
@NullMarked
package io.binnacle.admission.webhook;

import org.jspecify.annotations.NullMarked;
