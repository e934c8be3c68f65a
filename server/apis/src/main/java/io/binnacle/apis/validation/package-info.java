/// [ValidatedField], on which the rules of all kinds report errors, and the rules that several API
/// groups share.
@NullMarked
package io.binnacle.apis.validation;

import io.binnacle.apimachinery.validation.ValidatedField;
import org.jspecify.annotations.NullMarked;
