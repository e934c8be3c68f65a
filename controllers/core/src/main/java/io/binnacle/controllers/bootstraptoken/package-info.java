/// The controllers of the tokens with which new nodes join a cluster.
@NullMarked
package io.binnacle.controllers.bootstraptoken;

import org.jspecify.annotations.NullMarked;
