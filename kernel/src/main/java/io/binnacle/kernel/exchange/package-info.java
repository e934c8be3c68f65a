/// HTTP requests and responses without any HTTP library.
@NullMarked
package io.binnacle.kernel.exchange;

import org.jspecify.annotations.NullMarked;
