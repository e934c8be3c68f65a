/// The controller of DaemonSets.
@NullMarked
package io.binnacle.controllers.daemonset;

import org.jspecify.annotations.NullMarked;
