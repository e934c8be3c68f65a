/// The storage backend `etcd`, which keeps its data in an etcd cluster that several servers share.
/// The module's README describes the keys, the revisions and the election.
@NullMarked
package io.binnacle.backend.etcd;

import org.jspecify.annotations.NullMarked;
