package io.binnacle.server.doctor;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.controllermanager.ControllerManager;
import io.binnacle.customresources.plugin.PluginApis;
import io.binnacle.customresources.plugin.PluginApis.Mismatch;
import io.binnacle.manifests.plugin.PluginObjects;
import io.binnacle.spi.api.CrdConversion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Finds the objects that do not fit the plugins of this server, and the controllers that cannot
/// start. Thread-safe.
public final class PluginApiChecks {
  private final Supplier<Optional<PluginApis>> apis;
  private final Supplier<Optional<PluginObjects>> objects;
  private final Supplier<Optional<ControllerManager>> controllers;

  /// @param apis returns empty while the objects are not loaded
  public PluginApiChecks(
      Supplier<Optional<PluginApis>> apis,
      Supplier<Optional<PluginObjects>> objects,
      Supplier<Optional<ControllerManager>> controllers) {
    this.controllers = controllers;
    this.objects = objects;
    this.apis = apis;
  }

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    apis.get()
        .map(PluginApis::mismatches)
        .orElse(Set.of())
        .forEach(mismatch -> findings.add(finding(mismatch)));
    objects.get().map(PluginObjects::findings).ifPresent(findings::addAll);
    controllers
        .get()
        .map(ControllerManager::startFailures)
        .orElse(Map.of())
        .forEach(
            (name, cause) ->
                findings.add(
                    Check.PLUGINS
                        .warning(
                            "the controller " + name + " cannot start: " + cause,
                            "fix the cause; the server retries")
                        .about(name)));
    return findings;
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
