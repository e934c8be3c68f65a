package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.value.ObjectValue;

/// See [PodInfo#requests] and [PodInfo#nonZeroRequests].
record PodRequests(Resources actual, Resources nonZero) {
  /// The default requests of a container without any, used for the scores of nodes, so that such
  /// containers are spread as well.
  private static final ResourceList NON_ZERO_DEFAULTS =
      ResourceList.at(
          ObjectValue.builder().put(Resources.CPU, "100m").put(Resources.MEMORY, "200Mi").build());

  static PodRequests of(PodResources resources) {
    return new PodRequests(
        Resources.of(resources.requests()), Resources.of(resources.requests(NON_ZERO_DEFAULTS)));
  }
}
