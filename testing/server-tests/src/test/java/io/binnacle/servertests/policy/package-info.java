/// Compares what admission policies do with the recorded answers of kube-apiserver.
@NullMarked
package io.binnacle.servertests.policy;

import org.jspecify.annotations.NullMarked;
