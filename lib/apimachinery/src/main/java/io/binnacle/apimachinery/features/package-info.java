/// The Kubernetes releases that Binnacle serves, with their feature gates and resources.
@NullMarked
package io.binnacle.apimachinery.features;

import org.jspecify.annotations.NullMarked;
