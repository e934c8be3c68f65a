/// IP addresses, networks and host names as Kubernetes reads and writes them. Pure.
@NullMarked
package io.binnacle.apimachinery.address;

import org.jspecify.annotations.NullMarked;
