/// Allows kubelets what they need for the pods on their nodes.
@NullMarked
package io.binnacle.authz.node;

import org.jspecify.annotations.NullMarked;
