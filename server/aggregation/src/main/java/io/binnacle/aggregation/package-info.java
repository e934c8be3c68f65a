/// Aggregated APIs: API groups that other servers serve and APIServices register. Passes requests
/// on to these servers, checks whether they can be reached, and fetches their discovery and OpenAPI
/// documents.
@NullMarked
package io.binnacle.aggregation;

import org.jspecify.annotations.NullMarked;
