/// Validation of names, label keys and label values; the order of API versions; UUIDs. Pure.
@NullMarked
package io.binnacle.kernel.name;

import org.jspecify.annotations.NullMarked;
