/// ConfigMaps and Secrets.
@NullMarked
package io.binnacle.kernel.apis.core.config;

import org.jspecify.annotations.NullMarked;
