/// What pods read from ConfigMaps, Secrets and the downward API: environment variables and files.
@NullMarked
package io.binnacle.controllers.hollownode.reference;

import org.jspecify.annotations.NullMarked;
