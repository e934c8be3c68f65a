package io.binnacle.server.options;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.apis.token.TokenSettings;
import io.binnacle.audit.AuditOptions;
import io.binnacle.cluster.keys.KeyDirectory;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.cluster.maintenance.MaintenanceOptions;
import io.binnacle.cluster.release.RealNodeVersions;
import io.binnacle.httpserver.TlsPolicy;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.tls.PeerSettings;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The options of a server, from flags, environment variables, the configuration file and defaults.
///
/// @param dataDirectory the directory of `pki/`, `store/` and `admin.kubeconfig`; exists and is
///   locked by the caller
/// @param ephemeral whether the caller deletes the data directory after the server has stopped
/// @param bindAddress the address to listen on, a name or an IP address
/// @param securePort the port to listen on; 0 for a free one
/// @param advertisedHost the name or address for clients on other hosts; empty for the bind address
/// @param certificateNames more names and addresses for the serving certificate
/// @param peers the settings for connections to other members; empty for a server that is not part
///   of a cluster
/// @param serviceClusterIpRange the range of the cluster IPs of Services in CIDR notation, or an
///   IPv4 and an IPv6 range separated by a comma
/// @param tokens the settings for service account tokens
/// @param certificates the certificates and keys that the administrator provides
/// @param kubelets the options for connections to kubelets
/// @param storage the storage backend
/// @param authenticators the authenticators, in the order in which they are asked
/// @param authorizers the authorizers, in the order in which they are asked. If there is an
///   `authorizationFile`, only the settings of authorizers that the file can name
/// @param authorizationFile the AuthorizationConfiguration that names the authorizers; empty to use
///   `authorizers`
/// @param admission the enabled admission plugins; their factories define the order
/// @param controllers the controllers to run
/// @param flowControl the limits on requests that are handled at the same time
/// @param maintenance the settings for maintenance of the store
/// @param encryption the options for the encryption of stored objects
/// @param audit the options of the audit log
/// @param tracingFile the file with a `TracingConfiguration`; empty if nothing is traced
/// @param etcd the options of the endpoint for etcd's clients; empty if it is off
/// @param manifests the objects to load at startup
/// @param resources the options of single built-in resources
/// @param tls the TLS versions and cipher suites of the API port
/// @param connections the timeout of requests, and how the server connects to others
/// @param shutdown how the server stops, and lets its clients move to other servers
/// @param formation the secret with which other servers may join, and their list; empty if only
///   tokens admit them
/// @param flags the values of all flags by their names, without secrets, for `/flagz`
/// @param selection the version, feature gates and APIs that the user has specified
/// @param kubernetes the API of the version that the store is expected to have
public record ServerOptions(
    Path dataDirectory,
    boolean ephemeral,
    String bindAddress,
    int securePort,
    String advertisedHost,
    List<String> certificateNames,
    Optional<PeerSettings> peers,
    String serviceClusterIpRange,
    TokenSettings tokens,
    CertificateOptions certificates,
    KubeletOptions kubelets,
    ExtensionChoice storage,
    List<ExtensionChoice> authenticators,
    List<ExtensionChoice> authorizers,
    Optional<Path> authorizationFile,
    List<ExtensionChoice> admission,
    ControllerOptions controllers,
    FlowControlOptions flowControl,
    MaintenanceOptions maintenance,
    EncryptionOptions encryption,
    AuditOptions audit,
    Optional<Path> tracingFile,
    Optional<EtcdEndpointOptions> etcd,
    StartupManifests manifests,
    ResourceOptions resources,
    TlsPolicy tls,
    ConnectionOptions connections,
    ShutdownOptions shutdown,
    Optional<FormationOptions> formation,
    Map<String, String> flags,
    KubernetesSelection selection,
    KubernetesApi kubernetes) {
  public ServerOptions {
    certificateNames = List.copyOf(certificateNames);
    authenticators = List.copyOf(authenticators);
    authorizers = List.copyOf(authorizers);
    admission = List.copyOf(admission);
    flags = HashTables.copyOf(flags);
  }

  /// Returns these options for another Kubernetes version or other features.
  public ServerOptions withKubernetes(KubernetesApi other) {
    return with(
        dataDirectory,
        KubernetesSelection.of(KubernetesRelease.of(other.features())),
        other,
        manifests);
  }

  /// Returns these options for a store of another Kubernetes version than the expected one.
  ///
  /// @param warnings receives the items of flags that are ignored
  /// @throws SpiException if the gates, APIs, manifests or real nodes do not fit that version
  public ServerOptions forRelease(KubernetesRelease release, Consumer<String> warnings)
      throws SpiException {
    if (controllers.realNodesSource().isPresent()) {
      RealNodeVersions.require(release, controllers.realNodesSource().get());
    }
    KubernetesApi other = BuiltInApis.of(selection.resolve(release, warnings));
    return with(dataDirectory, selection, other, manifests.checkedFor(other));
  }

  /// Returns these options for another data directory. They must not have scheduled backups, which
  /// would keep the earlier one.
  public ServerOptions withDataDirectory(Path other) {
    return with(other, selection, kubernetes, manifests);
  }

  private ServerOptions with(
      Path newDirectory,
      KubernetesSelection newSelection,
      KubernetesApi newApi,
      StartupManifests newManifests) {
    return new ServerOptions(
        newDirectory,
        ephemeral,
        bindAddress,
        securePort,
        advertisedHost,
        certificateNames,
        peers,
        serviceClusterIpRange,
        tokens,
        certificates,
        kubelets,
        storage,
        authenticators,
        authorizers,
        authorizationFile,
        admission,
        controllers,
        flowControl,
        maintenance,
        encryption,
        audit,
        tracingFile,
        etcd,
        newManifests,
        resources,
        tls,
        connections,
        shutdown,
        formation,
        flags,
        newSelection,
        newApi);
  }

  public Path pkiDirectory() {
    return dataDirectory.resolve("pki");
  }

  public KeyDirectory sharedKeys() {
    Set<SharedKey> unused = EnumSet.noneOf(SharedKey.class);
    if (encryption.configurationFile().isPresent() || encryption.keyProvider().isPresent()) {
      unused.add(SharedKey.SECRETS);
    }
    if (!maintenance.hasGeneratedBackupKey()) {
      unused.add(SharedKey.BACKUP);
    }
    return new KeyDirectory(dataDirectory, HashTables.setOf(unused));
  }

  public KubernetesFeatures features() {
    return kubernetes.features();
  }

  public KubernetesRelease release() {
    return KubernetesRelease.of(features());
  }

  /// Returns the ranges of the cluster IPs of Services, the primary one first.
  public List<ServiceIpRange> serviceRanges() throws SpiException {
    try {
      return Stream.of(serviceClusterIpRange.split(",", -1)).map(ServiceIpRange::parse).toList();
    } catch (IllegalArgumentException e) {
      throw SpiException.misconfigured("--service-cluster-ip-range: " + e.getMessage());
    }
  }

  /// Whether the server has the store and the etcd endpoint, but no Kubernetes API.
  public boolean isStoreOnly() {
    return etcd.filter(EtcdEndpointOptions::storeOnly).isPresent();
  }
}
