/// The controller of Jobs.
@NullMarked
package io.binnacle.controllers.job;

import org.jspecify.annotations.NullMarked;
