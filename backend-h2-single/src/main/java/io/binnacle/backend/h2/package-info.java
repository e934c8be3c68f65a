/// The storage backend `h2`, which keeps its data in one directory of one machine.
///
/// The path of a write: `CommitWriter` takes all writes that wait, checks them against the newest
/// state in memory, appends one checksummed frame to the journal, forces it to the disk, publishes
/// the new state and passes the changes to the watches. [JournalApplier] brings them into the
/// tables of H2 later, in batches; a file of the journal is deleted when the tables have all its
/// frames on the disk.
@NullMarked
package io.binnacle.backend.h2;

import org.jspecify.annotations.NullMarked;
