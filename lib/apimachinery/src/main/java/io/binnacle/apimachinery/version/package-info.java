/// What differs between Kubernetes versions, apart from feature gates and the generated tables.
@NullMarked
package io.binnacle.apimachinery.version;

import org.jspecify.annotations.NullMarked;
