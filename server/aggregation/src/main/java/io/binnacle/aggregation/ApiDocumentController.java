package io.binnacle.aggregation;

import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches the discovery and OpenAPI documents of aggregated APIs from their servers, periodically
/// in the background, so that no client waits for a server that does not answer.
final class ApiDocumentController {
  private static final Logger LOG = LoggerFactory.getLogger(ApiDocumentController.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /// The first pause after a failure; it doubles with each further one.
  private static final Duration FIRST_RETRY_PAUSE = Duration.ofMillis(500);

  private final ApiServiceTasks tasks;
  private final ServerConnections connections;
  private final SchemaSet schemas;
  private final RemoteApiCatalog catalog;

  ApiDocumentController(
      ApiServiceTasks tasks,
      ServerConnections connections,
      SchemaSet schemas,
      RemoteApiCatalog catalog) {
    this.tasks = tasks;
    this.connections = connections;
    this.schemas = schemas;
    this.catalog = catalog;
  }

  /// Runs until interrupted.
  void run() throws InterruptedException {
    tasks.run(_ -> new Downloads());
  }

  /// The downloads from one server. Confined to one thread.
  private final class Downloads implements ApiServiceTasks.Task {
    private final DiscoveryDownload discovery = new DiscoveryDownload(connections, schemas);
    private final OpenApiDownload openApi = new OpenApiDownload(connections);
    private int failures;

    @Override
    public Duration run(RemoteApiService apiService) {
      if (fetch(apiService)) {
        failures = 0;
        return INTERVAL;
      }
      Duration pause = FIRST_RETRY_PAUSE.multipliedBy(1L << Math.min(failures, 7));
      failures++;
      return pause.compareTo(INTERVAL) < 0 ? pause : INTERVAL;
    }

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
        .log("cannot fetch discovery or OpenAPI of an aggregated API; trying again");
  }
}
