/// The certificates of the kubelet of hollow nodes and of its clients.
@NullMarked
package io.binnacle.controllers.hollownode.tls;

import org.jspecify.annotations.NullMarked;
