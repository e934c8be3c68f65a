/// The paths of API requests.
@NullMarked
package io.binnacle.apimachinery.client;

import org.jspecify.annotations.NullMarked;
