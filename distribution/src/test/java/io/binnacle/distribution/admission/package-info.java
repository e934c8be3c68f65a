/// Compares what admission plugins do with the recorded answers of kube-apiserver.
@NullMarked
package io.binnacle.distribution.admission;

import org.jspecify.annotations.NullMarked;
