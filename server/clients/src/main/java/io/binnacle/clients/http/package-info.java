/// The HTTP client and proxy for kubelets, pods and services: HTTP/1.1 over sockets, with responses
/// of any length and connections upgraded to other protocols. Errors are worded as Go's network
/// library does, which clients of kube-apiserver know.
@NullMarked
package io.binnacle.clients.http;

import org.jspecify.annotations.NullMarked;
