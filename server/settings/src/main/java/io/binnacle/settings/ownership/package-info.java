/// What to distrust in a data or cluster directory that another local user can modify.
@NullMarked
package io.binnacle.settings.ownership;

import org.jspecify.annotations.NullMarked;
