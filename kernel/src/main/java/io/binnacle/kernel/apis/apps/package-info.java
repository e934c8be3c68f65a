/// The group `apps`: Deployments, StatefulSets, DaemonSets, ReplicaSets and ControllerRevisions.
@NullMarked
package io.binnacle.kernel.apis.apps;

import org.jspecify.annotations.NullMarked;
