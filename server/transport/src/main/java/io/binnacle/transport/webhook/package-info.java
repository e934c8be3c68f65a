/// Calls webhooks, and resolves the Services that they name.
@NullMarked
package io.binnacle.transport.webhook;

import org.jspecify.annotations.NullMarked;
