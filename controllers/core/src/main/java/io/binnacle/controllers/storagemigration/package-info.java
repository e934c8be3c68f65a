/// Rewrites stored objects for StorageVersionMigrations.
@NullMarked
package io.binnacle.controllers.storagemigration;

import org.jspecify.annotations.NullMarked;
