/// PersistentVolumes and PersistentVolumeClaims.
@NullMarked
package io.binnacle.apis.core.volume;

import org.jspecify.annotations.NullMarked;
