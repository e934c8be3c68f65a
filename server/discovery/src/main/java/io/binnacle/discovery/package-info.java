/// Discovery, `/version` and OpenAPI, made from the catalog of resources and cached as bytes.
@NullMarked
package io.binnacle.discovery;

import org.jspecify.annotations.NullMarked;
