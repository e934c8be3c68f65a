/// Finds the kubelets, pods and Service endpoints that subresources such as `proxy`, `exec` and
/// `log` connect to.
@NullMarked
package io.binnacle.apis.proxy;

import org.jspecify.annotations.NullMarked;
