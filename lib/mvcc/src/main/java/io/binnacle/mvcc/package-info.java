/// The multi-version state that a store keeps in memory: an immutable tree of live entries for each
/// revision, and the timeline of revisions with its watches.
///
/// Each store decides how a revision becomes durable, and where older history is kept.
@NullMarked
package io.binnacle.mvcc;

import org.jspecify.annotations.NullMarked;
