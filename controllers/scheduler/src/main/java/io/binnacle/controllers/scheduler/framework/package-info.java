/// The scheduling framework: the extension points of scheduling plugins, and the search for a node
/// that calls them.
@NullMarked
package io.binnacle.controllers.scheduler.framework;

import org.jspecify.annotations.NullMarked;
