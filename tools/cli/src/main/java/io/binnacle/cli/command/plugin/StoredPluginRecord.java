package io.binnacle.cli.command.plugin;

import io.binnacle.apimachinery.client.ApiPath;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.clients.http.UrlPath;
import io.binnacle.manifests.plugin.PluginRecord;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The [PluginRecord] of a running cluster. Confined to one thread.
final class StoredPluginRecord {
  private final ApiClient client;
  private final String plugin;

  StoredPluginRecord(ApiClient client, String plugin) {
    this.client = client;
    this.plugin = plugin;
  }

  PluginRecord read() throws SpiException {
    return PluginRecord.read(configMap());
  }

  /// Changes the record, and returns the result.
  PluginRecord update(UnaryOperator<PluginRecord> change) throws SpiException {
    while (true) {
      ObjectValue stored = configMap();
      PluginRecord changed = change.apply(PluginRecord.read(stored));
      ApiResponse response =
          client.send(
              "PUT",
              path(),
              "application/json",
              JsonWriter.text(changed.toConfigMap(plugin, Optional.of(stored))));
      if (response.status() != 409) {
        return PluginRecord.read(response.object());
      }
    }
  }

  private ObjectValue configMap() throws SpiException {
    ApiResponse response = client.get(path());
    if (response.status() == 404) {
      throw CommandErrors.failure(
          "the cluster has no objects of a plugin \"%s\"; `kubectl get configmaps -n %s -l %s` lists the plugins that have some"
              .formatted(plugin, PluginRecord.NAMESPACE, PluginRecord.LABEL));
    }
    return response.object();
  }

  private String path() throws SpiException {
    return UrlPath.escape(
        ApiPath.ofObject(PluginRecord.CONFIG_MAPS, PluginRecord.keyOf(plugin), ""));
  }
}
