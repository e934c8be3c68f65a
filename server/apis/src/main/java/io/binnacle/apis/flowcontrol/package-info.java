/// The group `flowcontrol.apiserver.k8s.io`: FlowSchemas and PriorityLevelConfigurations.
@NullMarked
package io.binnacle.apis.flowcontrol;

import org.jspecify.annotations.NullMarked;
