/// Makes a new node a member of a cluster.
@NullMarked
package io.binnacle.cli.join;

import org.jspecify.annotations.NullMarked;
