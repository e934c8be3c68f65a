/// What all controllers need of objects: metadata, owners, label selectors, conditions, times.
@NullMarked
package io.binnacle.controllers.meta;

import org.jspecify.annotations.NullMarked;
