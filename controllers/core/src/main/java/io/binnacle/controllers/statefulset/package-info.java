/// The controller of StatefulSets.
@NullMarked
package io.binnacle.controllers.statefulset;

import org.jspecify.annotations.NullMarked;
