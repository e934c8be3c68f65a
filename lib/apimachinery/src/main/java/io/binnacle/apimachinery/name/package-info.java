/// Validation of names, label keys and label values; the order of API versions; UUIDs; suggestions
/// for mistyped names. Pure.
@NullMarked
package io.binnacle.apimachinery.name;

import org.jspecify.annotations.NullMarked;
