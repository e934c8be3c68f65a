/// The write path of a store that one server has to itself: `h2`, and every storage engine.
///
/// [CommitWriter] takes all writes that wait, checks them against the newest state in memory, makes
/// them durable in one call of the store's [CommitLog], and publishes the new state.
@NullMarked
package io.binnacle.mvcc.commit;

import org.jspecify.annotations.NullMarked;
