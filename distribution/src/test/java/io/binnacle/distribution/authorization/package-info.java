/// Who may do what, compared with kube-apiserver.
@NullMarked
package io.binnacle.distribution.authorization;

import org.jspecify.annotations.NullMarked;
