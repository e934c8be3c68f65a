/// Rolls out new templates of Deployments by ReplicaSets.
@NullMarked
package io.binnacle.controllers.deployment;

import org.jspecify.annotations.NullMarked;
