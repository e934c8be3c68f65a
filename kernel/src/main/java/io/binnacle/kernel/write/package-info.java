/// The verbs create, update, patch and delete. [ObjectWriter] has the steps of a write in
/// kube-apiserver's order.
@NullMarked
package io.binnacle.kernel.write;

import org.jspecify.annotations.NullMarked;
