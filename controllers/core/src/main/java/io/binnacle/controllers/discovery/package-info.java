/// Reads the discovery documents of the API, which include the kinds of aggregated APIs.
@NullMarked
package io.binnacle.controllers.discovery;

import org.jspecify.annotations.NullMarked;
