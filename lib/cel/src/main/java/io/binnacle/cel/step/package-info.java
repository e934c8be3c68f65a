/// Evaluates CEL expressions that were compiled to trees of steps, with the semantics and the costs
/// of cel-go and of the CEL libraries of Kubernetes. Pure.
@NullMarked
package io.binnacle.cel.step;

import org.jspecify.annotations.NullMarked;
