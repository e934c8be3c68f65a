/// `binnacle explore`: runs a scenario once for each fault, and reports the runs that end
/// differently.
@NullMarked
package io.binnacle.analysis.explore;

import org.jspecify.annotations.NullMarked;
