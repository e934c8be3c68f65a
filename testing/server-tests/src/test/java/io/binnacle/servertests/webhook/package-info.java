/// Admission webhooks with a whole server and webhooks that a test runs.
@NullMarked
package io.binnacle.servertests.webhook;

import org.jspecify.annotations.NullMarked;
