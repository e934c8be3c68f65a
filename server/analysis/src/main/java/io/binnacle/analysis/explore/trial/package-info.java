/// One run of a scenario, with one fault or without any.
@NullMarked
package io.binnacle.analysis.explore.trial;

import org.jspecify.annotations.NullMarked;
