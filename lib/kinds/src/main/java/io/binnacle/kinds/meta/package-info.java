/// What objects of all kinds have: conditions and label selectors. Pure.
@NullMarked
package io.binnacle.kinds.meta;

import org.jspecify.annotations.NullMarked;
