/// The functions that CEL expressions can call in Kubernetes: those of CEL itself, of cel-go's
/// extensions and of Kubernetes' libraries. Pure.
@NullMarked
package io.binnacle.cel.library;

import org.jspecify.annotations.NullMarked;
