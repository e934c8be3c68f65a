/// What all controllers share: their factory, concurrent calls, API failures, hashes and times.
@NullMarked
package io.binnacle.controllers.common;

import org.jspecify.annotations.NullMarked;
