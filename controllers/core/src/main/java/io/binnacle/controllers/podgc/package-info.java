/// The controller that deletes pods which no kubelet will ever delete.
@NullMarked
package io.binnacle.controllers.podgc;

import org.jspecify.annotations.NullMarked;
