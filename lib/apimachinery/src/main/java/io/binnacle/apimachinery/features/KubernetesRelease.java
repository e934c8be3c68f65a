package io.binnacle.apimachinery.features;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A Kubernetes release that Binnacle serves, with the facts that the generated tables have about
/// it. There is one instance for each line of `versions.txt`. Immutable and thread-safe.
public final class KubernetesRelease {
  /// The oldest first.
  public static final List<KubernetesRelease> ALL = readAll();

  /// The version of a cluster that has specified none. The newest kubectl and kubeadm must support
  /// it, so it is at most one version behind [#LATEST].
  public static final KubernetesRelease DEFAULT = of("1.37");

  public static final KubernetesRelease LATEST = ALL.getLast();

  private final KubernetesVersion version;
  private final Lazy<Map<String, GateDefinition>> gates = new Lazy<>(this::readGates);
  private final Lazy<Map<String, GateSupport>> support = new Lazy<>(this::readSupport);
  private final Lazy<List<GroupVersionResource>> resources = new Lazy<>(this::readResources);
  private final Lazy<Map<GroupVersionResource, String>> storageVersionHashes =
      new Lazy<>(this::readStorageVersionHashes);
  private final Lazy<KubernetesFeatures> defaults = new Lazy<>(() -> features(Map.of()));
  private final Map<String, StructSchema> borrowedSchemas = new ConcurrentHashMap<>();

  private KubernetesRelease(KubernetesVersion version) {
    this.version = version;
  }

  /// Finds the release of a minor version, such as `1.37`.
  public static Optional<KubernetesRelease> find(String majorMinor) {
    for (KubernetesRelease release : ALL) {
      if (release.version.majorMinor().equals(majorMinor)) {
        return Optional.of(release);
      }
    }
    return Optional.empty();
  }

  /// @throws IllegalArgumentException if the minor version is not served
  public static KubernetesRelease of(String majorMinor) {
    return find(majorMinor)
        .orElseThrow(
            () -> new IllegalArgumentException("Kubernetes " + majorMinor + " is not served"));
  }

  /// Returns the release that a control plane serves.
  public static KubernetesRelease of(KubernetesFeatures features) {
    return of(features.version().majorMinor());
  }

  public KubernetesVersion version() {
    return version;
  }

  /// Returns by how many minor versions this release is newer than another; negative if older.
  public int minorsAfter(KubernetesRelease other) {
    return version.minor() - other.version.minor();
  }

  /// Returns the image tag with which kubeadm installs the add-on `kube-proxy` or `coredns`; empty
  /// if it is not known.
  public Optional<String> addonTag(String addon) {
    return switch (addon) {
      case "kube-proxy" -> Optional.of(version.tag());
      case "coredns" ->
          lines("coredns-versions.txt").stream()
              .filter(line -> VersionRange.includes(line, version))
              .map(line -> line.split(" ", -1)[0])
              .findFirst();
      default -> Optional.empty();
    };
  }

  /// Returns the feature gates that kube-apiserver accepts, sorted by name.
  public Map<String, GateDefinition> gates() {
    return gates.get();
  }

  /// Returns what setting one of the [#gates] does.
  public GateSupport support(String gate) {
    return support.get().getOrDefault(gate, GateSupport.FIXED);
  }

  /// Returns all resources that kube-apiserver can serve, also those of alpha and beta versions.
  public List<GroupVersionResource> resources() {
    return resources.get();
  }

  /// Returns the `storageVersionHash` that kube-apiserver reports for a built-in resource. It can
  /// stand for a beta version, in which Binnacle does not store the resource.
  public Optional<String> storageVersionHash(GroupVersionResource resource) {
    return Optional.ofNullable(storageVersionHashes.get().get(resource));
  }

  /// Returns the schemas of the stable and beta kinds, and of the types in them.
  public SchemaSet schemas() {
    return BuiltInSchemas.of(version);
  }

  /// Returns the schema of a kind. If this release lacks the kind, the schema is that of the
  /// nearest release that has it, whose tables are read only when the fields are needed.
  public StructSchema schemaOf(GroupVersionKind kind) {
    String name = BuiltInSchemas.nameOf(kind);
    return schemas()
        .find(name)
        .orElseGet(
            () ->
                borrowedSchemas.computeIfAbsent(
                    name, _ -> new StructSchema(name, false, () -> nearestSchema(name).fields())));
  }

  private StructSchema nearestSchema(String name) {
    return ALL.stream()
        .sorted(Comparator.comparingInt(other -> Math.abs(minorsAfter(other))))
        .map(other -> other.schemas().find(name))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no release has the schema " + name));
  }

  /// Returns the features of a control plane without `--feature-gates` and `--runtime-config`.
  public KubernetesFeatures defaults() {
    return defaults.get();
  }

  /// Returns the features of a control plane on which some gates are set.
  ///
  /// @param set values by the names of gates, which the caller has checked
  public KubernetesFeatures features(Map<String, Boolean> set) {
    Set<String> enabled = new HashSet<>();
    for (GateDefinition gate : gates().values()) {
      if (set.getOrDefault(gate.name(), gate.isEnabledByDefault())) {
        enabled.add(gate.name());
      }
    }
    Set<GroupVersionResource> served = new HashSet<>();
    for (GroupVersionResource resource : resources()) {
      if (isStable(resource.version()) && disabledGateOf(resource, enabled).isEmpty()) {
        served.add(resource);
      }
    }
    return KubernetesFeatures.of(version, enabled, served);
  }

  /// Returns the default features with one gate set.
  public KubernetesFeatures with(FeatureGate gate, boolean isEnabled) {
    return features(Map.of(gate.gateName(), isEnabled));
  }

  @Override
  public String toString() {
    return version.majorMinor();
  }

  static boolean isStable(String apiVersion) {
    return !apiVersion.contains("alpha") && !apiVersion.contains("beta");
  }

  /// Returns the gate that keeps a resource from being served. A gate that the release no longer
  /// has guards nothing.
  ///
  /// @param enabled the names of the enabled gates
  public Optional<String> disabledGateOf(GroupVersionResource resource, Set<String> enabled) {
    String name = resource.qualifiedResource();
    for (FeatureGate gate : FeatureGate.values()) {
      if (gate.guards(name)
          && gates().containsKey(gate.gateName())
          && !enabled.contains(gate.gateName())) {
        return Optional.of(gate.gateName());
      }
    }
    return Optional.empty();
  }

  /// Returns whether `--runtime-config` can enable one of the [#resources]. Binnacle lacks the
  /// alpha APIs and coordinated leader election.
  public static boolean isImplemented(GroupVersionResource resource) {
    return !resource.version().contains("alpha")
        && !resource.resource().matches("leasecandidates|compositepodgroups(/status)?");
  }

  /// @param majorMinor `1.` and any number of digits
  public static boolean isNewerThanLatest(String majorMinor) {
    BigInteger minor = new BigInteger(majorMinor.substring("1.".length()));
    return minor.compareTo(BigInteger.valueOf(LATEST.version().minor())) > 0;
  }

  private static List<KubernetesRelease> readAll() {
    List<KubernetesRelease> releases = new ArrayList<>();
    for (String line : lines("versions.txt")) {
      String[] numbers = line.split("\\.", -1);
      releases.add(
          new KubernetesRelease(
              new KubernetesVersion(
                  Integer.parseInt(numbers[0]),
                  Integer.parseInt(numbers[1]),
                  Integer.parseInt(numbers[2]))));
    }
    return List.copyOf(releases);
  }

  private Map<String, GateDefinition> readGates() {
    Map<String, GateDefinition> byName = new LinkedHashMap<>();
    for (List<String> row : rows("feature-gates.txt")) {
      byName.put(row.getFirst(), GateDefinition.parse(row));
    }
    return Collections.unmodifiableMap(byName);
  }

  private Map<String, GateSupport> readSupport() {
    Map<String, GateSupport> byName = new HashMap<>();
    for (List<String> row : rows("gate-support.txt")) {
      byName.put(row.getFirst(), GateSupport.valueOf(row.get(1)));
    }
    for (FeatureGate gate : FeatureGate.values()) {
      byName.putIfAbsent(gate.gateName(), GateSupport.IMPLEMENTED);
    }
    return HashTables.copyOf(byName);
  }

  private List<GroupVersionResource> readResources() {
    List<GroupVersionResource> found = new ArrayList<>();
    for (List<String> row : rows("resources.txt")) {
      boolean isSubresource = row.get(1).contains("/");
      if (!isSubresource) {
        found.add(resourceOf(row));
      }
    }
    return List.copyOf(found);
  }

  private Map<GroupVersionResource, String> readStorageVersionHashes() {
    Map<GroupVersionResource, String> hashes = new HashMap<>();
    for (List<String> row : rows("resources.txt")) {
      String hash = row.size() > 2 ? VersionRange.without(row.get(2)) : "";
      if (!hash.isEmpty()) {
        hashes.put(resourceOf(row), hash);
      }
    }
    return HashTables.copyOf(hashes);
  }

  private static GroupVersionResource resourceOf(List<String> row) {
    GroupVersionKind api = GroupVersionKind.of(row.getFirst(), "");
    return new GroupVersionResource(api.group(), api.version(), row.get(1));
  }

  /// Returns the words of each line of a table that applies to this release.
  List<List<String>> rows(String table) {
    List<List<String>> rows = new ArrayList<>();
    for (String line : lines(table)) {
      if (VersionRange.includes(line, version)) {
        rows.add(List.of(line.split("\t", -1)));
      }
    }
    return rows;
  }

  private static List<String> lines(String file) {
    List<String> lines = new ArrayList<>();
    for (String line : JarResource.text(KubernetesRelease.class, file).lines().toList()) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        lines.add(line);
      }
    }
    return lines;
  }
}
