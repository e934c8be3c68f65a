/// The admission plugins StorageObjectInUseProtection and PodGroupProtection.
@NullMarked
package io.binnacle.admission.protection;

import org.jspecify.annotations.NullMarked;
