/// ConfigMaps and Secrets.
@NullMarked
package io.binnacle.apis.core.config;

import org.jspecify.annotations.NullMarked;
