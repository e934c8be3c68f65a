package io.binnacle.server;

import io.binnacle.admissionpolicy.AdmissionPolicyPlugin;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.token.TokenSettings;
import io.binnacle.audit.AuditOptions;
import io.binnacle.cluster.maintenance.MaintenanceOptions;
import io.binnacle.httpserver.DrainSettings;
import io.binnacle.httpserver.TlsPolicy;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.server.options.CertificateOptions;
import io.binnacle.server.options.ConnectionOptions;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.EncryptionOptions;
import io.binnacle.server.options.EtcdEndpointOptions;
import io.binnacle.server.options.FlowControlOptions;
import io.binnacle.server.options.KubeletOptions;
import io.binnacle.server.options.ResourceOptions;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.options.ShutdownOptions;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.audit.AuditSink;
import io.binnacle.spi.audit.AuditSinkFactory;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.encryption.KeyManagementFactory;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.ServiceProviders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// Offers members of shared stores to the servers of this JVM, and takes everybody who shows a
/// token for an administrator.
public final class SharedStorePlugin implements Plugin {
  /// What the audit sink `ledger` has received.
  static final Queue<ObjectValue> AUDIT_EVENTS = new ConcurrentLinkedQueue<>();

  private static final Map<Path, StorageBackend> MEMBERS = new ConcurrentHashMap<>();

  /// Nothing to configure.
  public record Config() {}

  /// The options of a server over a member.
  static ServerOptions options(Path directory, StorageBackend member) {
    return options(directory, member, ControllerOptions.none());
  }

  static ServerOptions options(
      Path directory, StorageBackend member, ControllerOptions controllers) {
    return options(directory, member, controllers, EncryptionOptions.NONE, AuditOptions.NONE);
  }

  static ServerOptions options(
      Path directory,
      StorageBackend member,
      ControllerOptions controllers,
      EncryptionOptions encryption,
      AuditOptions audit) {
    return options(directory, member, controllers, encryption, audit, Optional.empty());
  }

  static ServerOptions options(Path directory, StorageBackend member, EtcdEndpointOptions etcd) {
    return options(
        directory,
        member,
        ControllerOptions.none(),
        EncryptionOptions.NONE,
        AuditOptions.NONE,
        Optional.of(etcd));
  }

  private static ServerOptions options(
      Path directory,
      StorageBackend member,
      ControllerOptions controllers,
      EncryptionOptions encryption,
      AuditOptions audit,
      Optional<EtcdEndpointOptions> etcd) {
    MEMBERS.put(directory.resolve("store"), member);
    return new ServerOptions(
        directory,
        true,
        "127.0.0.1",
        0,
        "",
        List.of(),
        Optional.empty(),
        "10.96.0.0/16",
        new TokenSettings(List.of("https://here"), List.of("https://here"), 0),
        CertificateOptions.none(),
        KubeletOptions.defaults(),
        ExtensionChoice.of(ExtensionPoint.STORAGE, "shared", "test"),
        List.of(ExtensionChoice.of(ExtensionPoint.AUTHENTICATION, "admins", "test")),
        List.of(),
        Optional.empty(),
        Stream.of("mutating-admission-policy", "validating-admission-policy")
            .map(name -> ExtensionChoice.of(ExtensionPoint.ADMISSION, name, "test"))
            .toList(),
        controllers,
        FlowControlOptions.defaults(),
        MaintenanceOptions.none(),
        encryption,
        audit,
        Optional.empty(),
        etcd,
        StartupManifests.NONE,
        ResourceOptions.DEFAULTS,
        TlsPolicy.DEFAULT,
        ConnectionOptions.DEFAULTS,
        new ShutdownOptions(Duration.ZERO, DrainSettings.QUICK),
        Optional.empty(),
        Map.of(),
        KubernetesSelection.DEFAULTS,
        BuiltInApis.defaults());
  }

  static PluginRegistry registry(Path scratch) throws IOException {
    List<Class<?>> plugins = List.of(SharedStorePlugin.class, AdmissionPolicyPlugin.class);
    return PluginRegistry.load(
        ServiceProviders.only(Plugin.class, plugins, scratch),
        Optional.empty(),
        PluginSections.NONE);
  }

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(new Members());
  }

  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Admins());
  }

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(new MarkingController.Factory());
  }

  @Override
  public List<KeyManagementFactory<?>> keyManagement() {
    return List.of(new FakeKeyProvider.Factory());
  }

  @Override
  public List<AuditSinkFactory<?>> auditSinks() {
    return List.of(new Ledger());
  }

  private static final class Ledger implements AuditSinkFactory<Config> {
    @Override
    public String name() {
      return "ledger";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public AuditSink create(Config config, PluginContext context) {
      return AUDIT_EVENTS::addAll;
    }
  }

  private static final class Members implements StorageFactory<Config> {
    @Override
    public String name() {
      return "shared";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public StorageBackend create(Config config, StoreContext context) throws SpiException {
      StorageBackend member = MEMBERS.get(context.dataDirectory());
      if (member == null) {
        throw SpiException.misconfigured("no member for " + context.dataDirectory());
      }
      return member;
    }
  }

  private static final class Admins implements AuthenticatorFactory<Config> {
    @Override
    public String name() {
      return "admins";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public Authenticator create(Config config, PluginContext context) {
      return credentials ->
          new AuthenticationResult.Authenticated(
              credentials.bearerToken().isPresent()
                  ? UserInfo.of("admin", UserInfo.MASTERS)
                  : UserInfo.of("system:anonymous", "system:unauthenticated"));
    }
  }
}
