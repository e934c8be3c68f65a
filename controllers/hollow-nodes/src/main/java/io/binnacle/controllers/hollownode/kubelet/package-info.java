/// Serves the API of the kubelets of hollow nodes: logs, commands, metrics.
@NullMarked
package io.binnacle.controllers.hollownode.kubelet;

import org.jspecify.annotations.NullMarked;
