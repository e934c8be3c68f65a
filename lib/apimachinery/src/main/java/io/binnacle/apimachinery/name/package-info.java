/// Validation of names, label keys and label values; the order of API versions; UUIDs. Pure.
@NullMarked
package io.binnacle.apimachinery.name;

import org.jspecify.annotations.NullMarked;
