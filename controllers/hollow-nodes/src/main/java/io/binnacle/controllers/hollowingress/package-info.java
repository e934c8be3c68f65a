/// The controller that gives Ingresses a simulated address.
@NullMarked
package io.binnacle.controllers.hollowingress;

import org.jspecify.annotations.NullMarked;
