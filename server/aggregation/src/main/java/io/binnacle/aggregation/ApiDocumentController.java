package io.binnacle.aggregation;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.controllermanager.ServerController;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches the discovery and OpenAPI documents of aggregated APIs from their servers, periodically
/// in the background, so that no client waits for a server that does not answer.
final class ApiDocumentController implements ServerController {
  private static final Logger LOG = LoggerFactory.getLogger(ApiDocumentController.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final ApiServiceInformer apiServices;
  private final ServerConnections connections;
  private final SchemaSet schemas;
  private final KubernetesVersion version;
  private final RemoteApiCatalog catalog;
  private final Map<ObjectKey, Downloads> downloads = new ConcurrentHashMap<>();

  ApiDocumentController(
      ApiServiceInformer apiServices,
      ServerConnections connections,
      SchemaSet schemas,
      KubernetesVersion version,
      RemoteApiCatalog catalog) {
    this.apiServices = apiServices;
    this.connections = connections;
    this.schemas = schemas;
    this.version = version;
    this.catalog = catalog;
  }

  @Override
  public void subscribe(ReconcileQueue queue) {
    apiServices.enqueueRemoteChanges(queue);
  }

  @Override
  public Duration resync(ReconcileQueue queue) {
    apiServices.enqueueRemote(queue);
    return INTERVAL;
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    Optional<RemoteApiService> apiService = apiServices.findRemote(key.name());
    if (apiService.isEmpty()) {
      downloads.remove(key);
      return Outcome.DONE;
    }
    return downloads.computeIfAbsent(key, _ -> new Downloads()).fetch(apiService.get())
        ? Outcome.DONE
        : Outcome.RETRY;
  }

  /// The downloads from one server.
  private final class Downloads {
    private final DiscoveryDownload discovery =
        new DiscoveryDownload(connections, schemas, version);
    private final OpenApiDownload openApi = new OpenApiDownload(connections);

    /// @return whether the server answered all requests
    private boolean fetch(RemoteApiService apiService) {
      ApiDocuments lastDocuments = catalog.documents(apiService);
      List<Value> resources;
      try {
        resources = discovery.resources(apiService);
      } catch (SpiException e) {
        logFailure(apiService, e);
        catalog.put(apiService, lastDocuments.asStale());
        return false;
      }
      catalog.put(
          apiService,
          new ApiDocuments(
              resources, /* isStale= */ false, lastDocuments.openApi3(), lastDocuments.openApi2()));
      try {
        catalog.put(
            apiService,
            new ApiDocuments(
                resources,
                /* isStale= */ false,
                openApi.findOpenApi3Path(apiService),
                openApi.fetchOpenApi2(apiService)));
        return true;
      } catch (SpiException e) {
        logFailure(apiService, e);
        return false;
      }
    }
  }

  private static void logFailure(RemoteApiService apiService, SpiException failure) {
    LOG.atDebug()
        .addKeyValue("apiservice", apiService.name())
        .addKeyValue("reason", failure.getMessage())
        .log("cannot fetch discovery or OpenAPI of an aggregated API; retrying");
  }
}
