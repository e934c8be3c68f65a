package io.binnacle.server.storage;

import io.binnacle.customresources.ServedCrds;
import io.binnacle.customresources.plugin.PluginApis;
import io.binnacle.dashboard.DashboardStore;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.server.request.RequestComponents;
import java.util.List;

/// A store whose API objects can be read and written. Thread-safe.
///
/// @param controllers the controllers that this server runs on these objects
/// @param objects has loaded the watch cache
/// @param operations handles the requests that have passed the pipeline
/// @param requests the pipeline, and the admission and authorization that `operations` use
public record OpenStore(
    ServerLeadership leadership,
    List<ExtensionChoice> controllers,
    ObjectStore objects,
    ServedCrds crds,
    PluginApis pluginApis,
    DashboardStore dashboard,
    OperationDispatcher operations,
    RequestComponents requests) {

  public OpenStore {
    controllers = List.copyOf(controllers);
  }
}
