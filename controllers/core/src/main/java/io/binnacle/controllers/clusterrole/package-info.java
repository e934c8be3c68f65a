/// The controller that aggregates ClusterRoles.
@NullMarked
package io.binnacle.controllers.clusterrole;

import org.jspecify.annotations.NullMarked;
