/// Binds PersistentVolumeClaims to PersistentVolumes, requests missing volumes from their
/// provisioners, and reclaims volumes whose claims are deleted.
@NullMarked
package io.binnacle.controllers.volumebinder;

import org.jspecify.annotations.NullMarked;
