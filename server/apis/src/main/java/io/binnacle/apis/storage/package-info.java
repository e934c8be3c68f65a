/// The group `storage.k8s.io`: StorageClasses, VolumeAttachments and the CSI kinds.
@NullMarked
package io.binnacle.apis.storage;

import org.jspecify.annotations.NullMarked;
