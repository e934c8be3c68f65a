/// The volumes and devices that pods claim.
@NullMarked
package io.binnacle.controllers.common.claim;

import org.jspecify.annotations.NullMarked;
