/// What one server reports of itself: its load, controllers and plugins.
@NullMarked
package io.binnacle.dashboard.server;

import org.jspecify.annotations.NullMarked;
