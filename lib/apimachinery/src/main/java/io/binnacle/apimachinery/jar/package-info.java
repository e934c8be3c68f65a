/// Files that are bundled with the classes.
@NullMarked
package io.binnacle.apimachinery.jar;

import org.jspecify.annotations.NullMarked;
