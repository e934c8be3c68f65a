/// The admission plugin OwnerReferencesPermissionEnforcement.
@NullMarked
package io.binnacle.admission.owner;

import org.jspecify.annotations.NullMarked;
