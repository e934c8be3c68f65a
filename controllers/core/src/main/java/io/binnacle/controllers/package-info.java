/// The list of the controllers. Each one is in a package of its own.
@NullMarked
package io.binnacle.controllers;

import org.jspecify.annotations.NullMarked;
