/// The group `apps`: Deployments, StatefulSets, DaemonSets, ReplicaSets and ControllerRevisions.
@NullMarked
package io.binnacle.apis.apps;

import org.jspecify.annotations.NullMarked;
