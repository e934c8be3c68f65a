/// An admission plugin that asks a change calendar by HTTP.
@NullMarked
package io.binnacle.examples.freeze;

import org.jspecify.annotations.NullMarked;
