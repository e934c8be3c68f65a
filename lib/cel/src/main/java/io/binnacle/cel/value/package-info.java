/// The values in CEL expressions and their operators, with the semantics and the error messages of
/// cel-go; and the conversion of JSON values to them. Pure.
@NullMarked
package io.binnacle.cel.value;

import org.jspecify.annotations.NullMarked;
