/// The changes that the store has retained, as diffs with their times and field managers.
@NullMarked
package io.binnacle.dashboard.history;

import org.jspecify.annotations.NullMarked;
