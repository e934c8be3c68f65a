/// The validation rules that several API groups share.
@NullMarked
package io.binnacle.apis.validation;

import org.jspecify.annotations.NullMarked;
