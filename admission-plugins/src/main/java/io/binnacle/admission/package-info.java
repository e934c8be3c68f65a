/// The list of the admission plugins, and what several of them share.
@NullMarked
package io.binnacle.admission;

import org.jspecify.annotations.NullMarked;
