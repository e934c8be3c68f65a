/// A request for a resource, the options of its verb, and what a resource can plug into the generic
/// operations ([ResourceHandlers]).
@NullMarked
package io.binnacle.kernel.operation;

import org.jspecify.annotations.NullMarked;
