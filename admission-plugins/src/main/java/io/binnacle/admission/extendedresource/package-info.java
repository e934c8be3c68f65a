/// The admission plugin ExtendedResourceToleration.
@NullMarked
package io.binnacle.admission.extendedresource;

import org.jspecify.annotations.NullMarked;
