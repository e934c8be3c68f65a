/// PersistentVolumes and PersistentVolumeClaims.
@NullMarked
package io.binnacle.kernel.apis.core.volume;

import org.jspecify.annotations.NullMarked;
