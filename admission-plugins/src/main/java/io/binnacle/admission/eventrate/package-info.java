/// The admission plugin EventRateLimit.
@NullMarked
package io.binnacle.admission.eventrate;

import org.jspecify.annotations.NullMarked;
