package io.binnacle.cli.takeover;

import io.binnacle.cluster.migration.ClusterSettings;
import io.binnacle.settings.upstream.GivenFlag;
import io.binnacle.settings.upstream.Program;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Derives the flags that kubeadm gives the programs from its ClusterConfiguration. Of its own
/// flags, only those matter here that Binnacle has no default for, or another one.
public final class KubeadmConfiguration {
  private static final String SOURCE = "the ConfigMap kubeadm-config";

  private final ObjectValue configuration;
  private final Optional<Path> pki;

  private KubeadmConfiguration(ObjectValue configuration, Optional<Path> pki) {
    this.configuration = configuration;
    this.pki = pki;
  }

  /// For a cluster without that ConfigMap, guesses that it is much like one of kubeadm's.
  ///
  /// @param pki a copy of kubeadm's directory of certificates
  public static OldControlPlane of(ClusterSettings cluster, Optional<Path> pki)
      throws SpiException {
    KubeadmConfiguration kubeadm = new KubeadmConfiguration(cluster.kubeadm(), pki);
    boolean isKnown = !cluster.kubeadm().isEmpty();
    return new OldControlPlane(
        isKnown ? SOURCE : "kubeadm's defaults",
        List.of(
            kubeadm.program(
                Program.API_SERVER, "apiServer", kubeadm.apiServerFlags(cluster.serviceRanges())),
            kubeadm.program(
                Program.CONTROLLER_MANAGER,
                "controllerManager",
                kubeadm.controllerFlags(cluster.serviceRanges())),
            kubeadm.program(Program.SCHEDULER, "scheduler", List.of())),
        cluster.kubeadm().text("kubernetesVersion").flatMap(OldControlPlane::versionIn),
        List.of(
            (isKnown
                    ? SOURCE
                        + " lacks the server's address and port, and all edits and patches of the"
                        + " manifests"
                    : "the snapshot has no settings, so the import uses kubeadm's defaults")
                + "; specify --static-pods or --flags-file to carry them over"),
        /* isExact= */ false);
  }

  private List<GivenFlag> apiServerFlags(List<String> serviceRanges) {
    List<GivenFlag> flags = new ArrayList<>();
    String domain = configuration.text("networking", "dnsDomain").orElse("cluster.local");
    add(flags, "allow-privileged", "true");
    if (extra("apiServer", "extraArgs").stream()
        .noneMatch(flag -> flag.name().equals("authorization-config"))) {
      add(flags, "authorization-mode", "Node,RBAC");
    }
    add(flags, "enable-admission-plugins", "NodeRestriction");
    add(flags, "enable-bootstrap-token-auth", "true");
    add(flags, "kubelet-preferred-address-types", "InternalIP,ExternalIP,Hostname");
    add(flags, "service-account-issuer", "https://kubernetes.default.svc." + domain);
    add(flags, "service-cluster-ip-range", serviceRange(serviceRanges));
    addFile(flags, "client-ca-file", "ca.crt");
    addPair(flags, "tls-cert-file", "tls-private-key-file", "apiserver");
    addPair(flags, "kubelet-client-certificate", "kubelet-client-key", "apiserver-kubelet-client");
    addPair(flags, "proxy-client-cert-file", "proxy-client-key-file", "front-proxy-client");
    if (has("front-proxy-ca.crt")) {
      addFile(flags, "requestheader-client-ca-file", "front-proxy-ca.crt");
      add(flags, "requestheader-allowed-names", "front-proxy-client");
      add(flags, "requestheader-extra-headers-prefix", "X-Remote-Extra-");
      add(flags, "requestheader-group-headers", "X-Remote-Group");
      add(flags, "requestheader-username-headers", "X-Remote-User");
    }
    return flags;
  }

  private List<GivenFlag> controllerFlags(List<String> serviceRanges) {
    List<GivenFlag> flags = new ArrayList<>();
    add(flags, "controllers", "*,bootstrapsigner,tokencleaner");
    addFile(flags, "root-ca-file", "ca.crt");
    addPair(flags, "cluster-signing-cert-file", "cluster-signing-key-file", "ca");
    configuration
        .text("networking", "podSubnet")
        .filter(range -> !range.isEmpty())
        .ifPresent(
            range -> {
              add(flags, "allocate-node-cidrs", "true");
              add(flags, "cluster-cidr", range);
              add(flags, "service-cluster-ip-range", serviceRange(serviceRanges));
            });
    return flags;
  }

  private String serviceRange(List<String> ofServiceCidr) {
    return ofServiceCidr.isEmpty()
        ? configuration.text("networking", "serviceSubnet").orElse("10.96.0.0/12")
        : String.join(",", ofServiceCidr);
  }

  private static void add(List<GivenFlag> flags, String name, String value) {
    flags.add(new GivenFlag(name, value));
  }

  private boolean has(String file) {
    return pki.filter(directory -> Files.exists(directory.resolve(file))).isPresent();
  }

  private void addFile(List<GivenFlag> flags, String name, String file) {
    if (has(file)) {
      add(
          flags,
          name,
          configuration.text("certificatesDir").orElse("/etc/kubernetes/pki") + "/" + file);
    }
  }

  private void addPair(List<GivenFlag> flags, String certificate, String key, String file) {
    if (has(file + ".crt") && has(file + ".key")) {
      addFile(flags, certificate, file + ".crt");
      addFile(flags, key, file + ".key");
    }
  }

  private OldProgram program(Program program, String component, List<GivenFlag> defaults)
      throws SpiException {
    List<GivenFlag> extra = extra(component, "extraArgs");
    List<String> arguments =
        Stream.concat(
                defaults.stream()
                    .filter(
                        flag ->
                            extra.stream().noneMatch(other -> other.name().equals(flag.name()))),
                extra.stream())
            .map(GivenFlag::toString)
            .toList();
    Map<String, String> variables = new HashMap<>();
    extra(component, "extraEnvs")
        .forEach(variable -> variables.put(variable.name(), variable.value()));
    Map<String, String> mounts = new HashMap<>();
    for (ObjectValue volume : configuration.objects(component, "extraVolumes")) {
      volume
          .text("mountPath")
          .ifPresent(inside -> mounts.put(inside, volume.text("hostPath").orElse(inside)));
    }
    try {
      return OldProgram.parse(program, arguments, variables, mounts);
    } catch (SpiException e) {
      throw SpiException.misconfigured(
          SOURCE + ": " + e.getMessage() + "; specify --static-pods or --flags-file");
    }
  }

  /// The arguments are a map up to kubeadm's `v1beta3`, and a list since.
  private List<GivenFlag> extra(String component, String field) {
    List<GivenFlag> pairs = new ArrayList<>();
    ObjectValue map = configuration.object(component, field).orElse(ObjectValue.empty());
    map.names().forEach(name -> add(pairs, name, map.text(name).orElse("")));
    for (ObjectValue item : configuration.objects(component, field)) {
      add(pairs, item.text("name").orElse(""), item.text("value").orElse(""));
    }
    return pairs;
  }
}
