/// etcd's snapshot files: a database of bbolt with etcd's buckets, followed by its SHA-256.
///
/// [BoltReader] and [BoltWriter] know the pages, [SnapshotReader] and [SnapshotWriter] the buckets.
@NullMarked
package io.binnacle.etcd.snapshot;

import org.jspecify.annotations.NullMarked;
