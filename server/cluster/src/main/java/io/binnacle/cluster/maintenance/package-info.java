/// Maintenance of the store: the HTTP paths for operators, scheduled backups, the storage quota and
/// the store's metrics.
@NullMarked
package io.binnacle.cluster.maintenance;

import org.jspecify.annotations.NullMarked;
