/// Validates names and `metadata` of objects of all kinds, and of objects that are embedded in
/// others. Pure.
@NullMarked
package io.binnacle.apimachinery.metadata;

import org.jspecify.annotations.NullMarked;
