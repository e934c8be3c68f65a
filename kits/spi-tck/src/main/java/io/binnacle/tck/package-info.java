/// Tests that a plugin fulfils the contract of its extension point.
@NullMarked
package io.binnacle.tck;

import org.jspecify.annotations.NullMarked;
