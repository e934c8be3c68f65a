package io.binnacle.server;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.audit.AuditLogFactory;
import io.binnacle.audit.AuditMetrics;
import io.binnacle.clients.webhook.CertificateDefectReporter;
import io.binnacle.clients.webhook.EndpointServiceResolver;
import io.binnacle.cluster.rotation.DerivedKey;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.metrics.AuthorizationMetrics;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.options.ServerEnvironment;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.authorization.ConfiguredAuthorizers;
import io.binnacle.server.encryption.ConfiguredEncryption;
import io.binnacle.server.extension.ControllerChecks;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.extension.UnstartedPeerNetwork;
import io.binnacle.server.pki.ServerCertificates;
import io.binnacle.server.request.Tracing;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.tls.EtcdPki;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.Pki;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;

/// Checks for the command `config check` whether a server could start with its options: creates the
/// extensions without starting them, reads files without writing any, and does not listen.
public final class StartCheck {
  private StartCheck() {}

  /// @param options the options of the server; the data directory need not exist
  /// @return notes about settings that have no effect
  /// @throws SpiException with the error that the server would fail to start with, or warn about
  public static List<String> run(ServerOptions options, PluginRegistry plugins)
      throws SpiException {
    // Only to see whether the ranges can be parsed.
    var _ = options.serviceRanges();
    if (!options.ephemeral()) {
      Pki.check(options.dataDirectory().resolve("pki"));
      FrontProxyTls.check(options.dataDirectory().resolve("pki"));
      if (options.etcd().isPresent()) {
        EtcdPki.check(options.dataDirectory().resolve("pki"));
        DerivedKey.ETCD_AUTHORITY.requireAvailable(options.dataDirectory().resolve("pki"));
      }
      if (options.encryption().encryptsSecrets()) {
        DerivedKey.SECRETS.requireAvailable(options.dataDirectory().resolve("pki"));
      }
    }
    ServerCertificates.check(options.certificates());
    options.kubelets().check();
    Tracing.check(options.tracingFile());
    try (Metrics metrics = new Metrics();
        CachedObjectReader objects =
            new CachedObjectReader(BuiltInApis::catalog, ServerTime.system())) {
      LoopbackClient client = new LoopbackClient(objects);
      SecureRandom random = new SecureRandom();
      Extensions extensions =
          new Extensions(
              options,
              plugins,
              ServerEnvironment.ofProcess(),
              random,
              metrics,
              client,
              new FileWatcher(metrics.meters("file")),
              (reason, cause) -> {});
      extensions.setTokenTrust(
          () ->
              new TokenTrust(options.tokens().issuers(), options.tokens().audiences(), List.of()));
      options
          .peers()
          .ifPresent(settings -> extensions.setPeers(new UnstartedPeerNetwork(settings)));
      extensions.setAuthorizer(request -> Decision.noOpinion());
      createAndCheck(extensions, ExtensionPoint.STORAGE, List.of(options.storage()));
      createAndCheck(extensions, ExtensionPoint.AUTHENTICATION, options.authenticators());
      createAndCheck(extensions, ExtensionPoint.AUTHORIZATION, options.authorizers());
      if (options.authorizationFile().isPresent()) {
        var _ =
            new ConfiguredAuthorizers(
                    options.authorizationFile().get(),
                    options.authorizers(),
                    choice -> createAndCheck(extensions, ExtensionPoint.AUTHORIZATION, choice),
                    new AuthorizationMetrics(metrics.kubernetesMeters(), Clock.systemUTC(), ""))
                .load();
      }
      createAndCheck(extensions, ExtensionPoint.ADMISSION, options.admission());
      createAndCheck(
          extensions,
          ExtensionPoint.ENCRYPTION,
          options.encryption().keyProvider().stream().toList());
      ConfiguredEncryption.check(options.encryption());
      createAndCheck(extensions, ExtensionPoint.AUDIT, options.audit().sinks());
      new AuditLogFactory(
              new AuditMetrics(metrics.registry()),
              new EndpointServiceResolver(client, random),
              CertificateDefectReporter.ofWebhooks(metrics.kubernetesMeters()),
              random,
              Clock.systemUTC(),
              System.out)
          .check(options.audit());
      return new ControllerChecks(options.controllers(), extensions)
          .strictly(options.dataDirectory().resolve("pki"));
    }
  }

  private static void createAndCheck(
      Extensions extensions, ExtensionPoint<?> point, List<ExtensionChoice> choices)
      throws SpiException {
    for (ExtensionChoice choice : choices) {
      var _ = createAndCheck(extensions, point, choice);
    }
  }

  private static <T> T createAndCheck(
      Extensions extensions, ExtensionPoint<T> point, ExtensionChoice choice) throws SpiException {
    T extension = extensions.create(point, choice);
    if (extension instanceof Checkable checkable) {
      checkable.check();
    }
    return extension;
  }
}
