package io.binnacle.server.options;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.token.TokenSettings;
import io.binnacle.audit.AuditOptions;
import io.binnacle.cluster.maintenance.MaintenanceOptions;
import io.binnacle.httpserver.DrainSettings;
import io.binnacle.httpserver.TlsPolicy;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.manifests.StartupManifests;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Options for the servers of tests.
public final class TestServerOptions {
  private TestServerOptions() {}

  /// Returns those of an ephemeral server on a free port of 127.0.0.1.
  public static ServerOptions of(
      Path data,
      TokenSettings tokens,
      CertificateOptions certificates,
      ExtensionChoice storage,
      List<ExtensionChoice> authenticators,
      List<ExtensionChoice> authorizers,
      List<ExtensionChoice> admission,
      ControllerOptions controllers) {
    return new ServerOptions(
        data,
        true,
        "127.0.0.1",
        0,
        "",
        List.of(),
        Optional.empty(),
        "10.96.0.0/16",
        tokens,
        certificates,
        KubeletOptions.defaults(),
        storage,
        authenticators,
        authorizers,
        Optional.empty(),
        admission,
        controllers,
        FlowControlOptions.defaults(),
        MaintenanceOptions.none(),
        EncryptionOptions.NONE,
        AuditOptions.NONE,
        Optional.empty(),
        Optional.empty(),
        StartupManifests.NONE,
        resources(controllers),
        TlsPolicy.DEFAULT,
        ConnectionOptions.DEFAULTS,
        new ShutdownOptions(Duration.ZERO, DrainSettings.QUICK),
        Optional.empty(),
        Map.of(),
        KubernetesSelection.DEFAULTS,
        BuiltInApis.of(KubernetesRelease.DEFAULT.defaults()));
  }

  /// The Metrics API comes with its controller, whose plugin not every test has.
  private static ResourceOptions resources(ControllerOptions controllers) {
    ResourceOptions usual = ResourceOptions.DEFAULTS;
    return new ResourceOptions(
        usual.nodePorts(),
        usual.eventTtl(),
        usual.reconcilesEndpoints(),
        usual.sizeLimit(),
        controllers.includes(ControllerOptions.HOLLOW_METRICS)
            ? List.of(ExtensionChoice.of(ExtensionPoint.APIS, "hollow-metrics", "a test"))
            : List.of());
  }
}
