/// The audit log, compared with that of kube-apiserver.
@NullMarked
package io.binnacle.distribution.audit;

import org.jspecify.annotations.NullMarked;
