/// Creates the objects that must exist in every cluster.
@NullMarked
package io.binnacle.apis.bootstrap;

import org.jspecify.annotations.NullMarked;
