/// Pods and their subresources: `binding`, `eviction`, `log`, `exec`, `resize` and the others.
@NullMarked
package io.binnacle.apis.core.pod;

import org.jspecify.annotations.NullMarked;
