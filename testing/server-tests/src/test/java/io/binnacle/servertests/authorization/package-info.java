/// Who may do what, compared with kube-apiserver.
@NullMarked
package io.binnacle.servertests.authorization;

import org.jspecify.annotations.NullMarked;
