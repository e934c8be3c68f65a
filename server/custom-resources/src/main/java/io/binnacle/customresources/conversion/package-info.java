/// Converts custom resources between versions, with or without a webhook.
@NullMarked
package io.binnacle.customresources.conversion;

import org.jspecify.annotations.NullMarked;
