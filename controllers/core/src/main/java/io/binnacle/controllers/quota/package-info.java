/// The controller that computes how much of each ResourceQuota is used.
@NullMarked
package io.binnacle.controllers.quota;

import org.jspecify.annotations.NullMarked;
