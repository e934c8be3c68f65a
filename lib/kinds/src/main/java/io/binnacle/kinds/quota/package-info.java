/// Computes how much of a ResourceQuota an object uses, for admission and for the controller.
@NullMarked
package io.binnacle.kinds.quota;

import org.jspecify.annotations.NullMarked;
