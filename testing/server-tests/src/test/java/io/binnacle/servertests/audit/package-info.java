/// The audit log, compared with that of kube-apiserver.
@NullMarked
package io.binnacle.servertests.audit;

import org.jspecify.annotations.NullMarked;
