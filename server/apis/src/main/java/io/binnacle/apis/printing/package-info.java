/// Reads the columns of `kubectl get`, and prints the cells that several API groups share.
@NullMarked
package io.binnacle.apis.printing;

import org.jspecify.annotations.NullMarked;
