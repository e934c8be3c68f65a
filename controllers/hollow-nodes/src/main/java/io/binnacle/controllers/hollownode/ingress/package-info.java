/// The controller that gives Ingresses a simulated address.
@NullMarked
package io.binnacle.controllers.hollownode.ingress;

import org.jspecify.annotations.NullMarked;
