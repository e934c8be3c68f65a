/// Label and field selectors with apimachinery's syntax and error messages. Pure.
@NullMarked
package io.binnacle.apimachinery.selector;

import org.jspecify.annotations.NullMarked;
