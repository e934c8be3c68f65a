package io.binnacle.server;

import io.binnacle.cluster.rotation.DerivedKey;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.plugin.PluginObjects;
import io.binnacle.server.authorization.AuthorizationMetrics;
import io.binnacle.server.authorization.ConfiguredAuthorizers;
import io.binnacle.server.encryption.ConfiguredEncryption;
import io.binnacle.server.extension.ControllerChecks;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.extension.UnstartedPeerNetwork;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.pki.FrontProxyCheck;
import io.binnacle.server.pki.ServerCertificates;
import io.binnacle.server.request.Tracing;
import io.binnacle.server.runtime.HostProcess;
import io.binnacle.server.runtime.LoopbackApi;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.EtcdPki;
import io.binnacle.tls.FrontProxyTls;
import io.binnacle.tls.Pki;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Checks, for `config check` and before a change of the Kubernetes version, whether a server could
/// start with its options: creates the extensions without starting them, reads files without
/// writing any, and does not listen.
public final class StartCheck {
  private StartCheck() {}

  /// @param options the options of the server; the data directory need not exist
  /// @return notes about settings that have no effect
  /// @throws SpiException with the error that the server would fail to start with, or warn about
  public static List<String> run(ServerOptions options, PluginRegistry plugins)
      throws SpiException {
    // Only to see whether the ranges can be parsed.
    options.serviceRanges();
    if (!options.ephemeral()) {
      options.sharedKeys().requireUsable(OfflineStore.exists(options.dataDirectory()));
      Pki.check(options.pkiDirectory());
      FrontProxyTls.check(options.pkiDirectory());
      if (options.etcd().isPresent()) {
        EtcdPki.check(options.pkiDirectory());
        DerivedKey.ETCD_CA.requireAvailable(options.pkiDirectory());
      }
      if (options.encryption().encryptsSecrets()) {
        DerivedKey.SECRETS.requireAvailable(options.pkiDirectory());
      }
    }
    ServerCertificates.check(options.certificates());
    FrontProxyCheck.run(options);
    options.kubelets().check();
    if (options.connections().proxyClient().isPresent()) {
      options.connections().proxyClient().get().check();
    }
    Tracing.check(options.tracingFile());
    try (Unstarted server = Unstarted.of(options, plugins)) {
      createAndCheck(server.extensions(), ExtensionPoint.STORAGE, List.of(options.storage()));
      server.checkRequestExtensions();
      PluginObjects.check(plugins.plugins());
      return server.controllers().strictly(options.pkiDirectory());
    }
  }

  /// Checks the settings of a running server that depend on the Kubernetes version: those of
  /// admission and the controllers. The others name files with keys and tokens, which can be pipes
  /// that cannot be read twice.
  ///
  /// @param options the server's options for another version
  /// @throws SpiException with the error that the server would fail to start with
  static void forRestart(ServerOptions options, PluginRegistry plugins) throws SpiException {
    try (Unstarted server = Unstarted.of(options, plugins)) {
      server.checkAdmission();
      server.controllers().quietly();
    }
  }

  /// The parts of a server that never starts. They share no state with a running server.
  private record Unstarted(ServerOptions options, ServerRuntime runtime, Extensions extensions)
      implements AutoCloseable {

    static Unstarted of(ServerOptions options, PluginRegistry plugins) {
      ServerRuntime runtime =
          ServerRuntime.create(options, ServerEnvironment.ofProcess(), HostProcess.SHARED);
      LoopbackApi api =
          LoopbackApi.create(
              options.kubernetes().completeCatalog(),
              new CompletableFuture<>(),
              Optional::empty,
              runtime);
      Extensions extensions =
          new Extensions(
              options,
              plugins,
              runtime,
              api,
              Optional.empty(),
              options.peers().map(UnstartedPeerNetwork::new));
      return new Unstarted(options, runtime, extensions);
    }

    void checkRequestExtensions() throws SpiException {
      createAndCheck(extensions, ExtensionPoint.AUTHENTICATION, options.authenticators());
      createAndCheck(extensions, ExtensionPoint.AUTHORIZATION, options.authorizers());
      if (options.authorizationFile().isPresent()) {
        new ConfiguredAuthorizers(
                options.authorizationFile().get(),
                options.authorizers(),
                choice -> checked(extensions.create(ExtensionPoint.AUTHORIZATION, choice)),
                new AuthorizationMetrics(runtime.metrics().kubernetesMeters(), runtime.clock(), ""),
                options.features())
            .load();
      }
      checkAdmission();
      extensions.checkApis();
      createAndCheck(
          extensions,
          ExtensionPoint.ENCRYPTION,
          options.encryption().keyProvider().stream().toList());
      ConfiguredEncryption.check(options.encryption());
      createAndCheck(extensions, ExtensionPoint.AUDIT, options.audit().sinks());
      RequestComponentsFactory.auditLogs(runtime).check(options.audit());
    }

    void checkAdmission() throws SpiException {
      for (ExtensionChoice choice : options.admission()) {
        checked(extensions.create(ExtensionPoint.ADMISSION, choice));
      }
    }

    ControllerChecks controllers() {
      return new ControllerChecks(options.controllers(), extensions);
    }

    @Override
    public void close() {
      runtime.lifecycle().stop();
    }
  }

  private static void createAndCheck(
      Extensions extensions, ExtensionPoint<?> point, List<ExtensionChoice> choices)
      throws SpiException {
    for (ExtensionChoice choice : choices) {
      checked(extensions.create(point, choice));
    }
  }

  private static <T> T checked(T extension) throws SpiException {
    if (extension instanceof Checkable checkable) {
      checkable.check();
    }
    return extension;
  }
}
