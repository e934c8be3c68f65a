/// The releases that the servers of a cluster run, and the features that all of them must know
/// before one is used.
@NullMarked
package io.binnacle.cluster.release;

import org.jspecify.annotations.NullMarked;
