/// The controllers that delete pods because of the taints of their nodes and devices.
@NullMarked
package io.binnacle.controllers.tainteviction;

import org.jspecify.annotations.NullMarked;
