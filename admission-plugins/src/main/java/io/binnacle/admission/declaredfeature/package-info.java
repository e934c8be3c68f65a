/// The admission plugin NodeDeclaredFeatureValidator.
@NullMarked
package io.binnacle.admission.declaredfeature;

import org.jspecify.annotations.NullMarked;
