package io.binnacle.server.options;

import io.binnacle.apis.allocation.NodePortRange;
import io.binnacle.apis.core.event.EventKind;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.write.ObjectSizeLimit;
import java.time.Duration;
import java.util.List;

/// The options of single built-in resources, and the resources that plugins add.
///
/// @param nodePorts the node ports of Services
/// @param eventTtl the time after its last write at which an Event expires; zero for never
/// @param reconcilesEndpoints whether the server writes the endpoints of the Service `kubernetes`
/// @param apis the API extensions of plugins that are not disabled
public record ResourceOptions(
    NodePortRange nodePorts,
    Duration eventTtl,
    boolean reconcilesEndpoints,
    ObjectSizeLimit sizeLimit,
    List<ExtensionChoice> apis) {
  public static final ResourceOptions DEFAULTS =
      new ResourceOptions(
          NodePortRange.DEFAULT,
          EventKind.DEFAULT_TTL,
          /* reconcilesEndpoints= */ true,
          ObjectSizeLimit.DEFAULT,
          List.of());

  public ResourceOptions {
    apis = List.copyOf(apis);
  }
}
