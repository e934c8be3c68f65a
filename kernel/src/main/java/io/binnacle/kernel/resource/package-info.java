/// The names, scope, verbs and storage of a resource.
@NullMarked
package io.binnacle.kernel.resource;

import org.jspecify.annotations.NullMarked;
