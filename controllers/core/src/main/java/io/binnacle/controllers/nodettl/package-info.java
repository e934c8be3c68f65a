/// The controller that tells kubelets how long they may cache Secrets and ConfigMaps.
@NullMarked
package io.binnacle.controllers.nodettl;

import org.jspecify.annotations.NullMarked;
