/// Namespaces, and the controller that deletes the objects of a terminating one.
@NullMarked
package io.binnacle.apis.core.namespace;

import org.jspecify.annotations.NullMarked;
