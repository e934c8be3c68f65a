/// Limits what kubelets write to what belongs to their own nodes.
@NullMarked
package io.binnacle.admission.node;

import org.jspecify.annotations.NullMarked;
