/// Calls webhooks, and resolves the Services that they name.
@NullMarked
package io.binnacle.clients.webhook;

import org.jspecify.annotations.NullMarked;
