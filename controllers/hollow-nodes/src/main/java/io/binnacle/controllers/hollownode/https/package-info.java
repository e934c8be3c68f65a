/// Jetty behind a blocking API: HTTPS and WebSockets for the kubelet of hollow nodes.
@NullMarked
package io.binnacle.controllers.hollownode.https;

import org.jspecify.annotations.NullMarked;
