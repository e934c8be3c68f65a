package io.binnacle.server.doctor;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.customresources.plugin.PluginApis;
import io.binnacle.customresources.plugin.PluginApis.Mismatch;
import io.binnacle.manifests.plugin.PluginObjects;
import io.binnacle.spi.api.CrdConversion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the objects that do not fit the plugins of this server. Thread-safe.
public final class PluginApiChecks {
  private final Supplier<Optional<PluginApis>> apis;
  private final Supplier<Optional<PluginObjects>> objects;

  /// @param apis returns empty while the objects are not loaded
  public PluginApiChecks(
      Supplier<Optional<PluginApis>> apis, Supplier<Optional<PluginObjects>> objects) {
    this.objects = objects;
    this.apis = apis;
  }

  List<Finding> findings() {
    return Stream.concat(
            apis.get().map(PluginApis::mismatches).orElse(Set.of()).stream()
                .map(PluginApiChecks::finding),
            objects.get().map(PluginObjects::findings).orElse(List.of()).stream())
        .toList();
  }

  private static Finding finding(Mismatch mismatch) {
    return switch (mismatch) {
      case Mismatch.MissingConversion(String crd) ->
          Check.PLUGINS
              .critical(
                  "the server lacks the plugin that converts the CRD "
                      + crd
                      + ", so it serves each object only in the version in which it is stored",
                  "install the plugin, and restart the server")
              .about(crd);
      case Mismatch.UnusedConversion(String crd) ->
          Check.PLUGINS
              .warning(
                  "a plugin can convert the CRD " + crd + ", but the CRD does not use it",
                  "set spec.conversion.webhook.clientConfig.url to " + CrdConversion.URL)
              .about(crd);
      case Mismatch.HiddenResource(String crd, String extension) ->
          Check.PLUGINS
              .warning(
                  "the CRD %s hides a resource of the API extension %s".formatted(crd, extension),
                  "delete the CRD, or add --disable-apis=" + extension)
              .about(crd + " and " + extension);
    };
  }
}
