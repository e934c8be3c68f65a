/// The group `storagemigration.k8s.io`: StorageVersionMigrations.
@NullMarked
package io.binnacle.apis.storagemigration;

import org.jspecify.annotations.NullMarked;
