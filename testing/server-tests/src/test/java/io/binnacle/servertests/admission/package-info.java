/// Compares what admission plugins do with the recorded answers of kube-apiserver.
@NullMarked
package io.binnacle.servertests.admission;

import org.jspecify.annotations.NullMarked;
