package io.binnacle.rehearse;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.manifests.ClusterDump;
import io.binnacle.manifests.ManifestObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The objects of the cluster to copy.
///
/// @param unlisted why objects are missing, by the name of their resource, such as `secrets`
/// @param isPartial whether any resource without objects may have been left out
public record Source(
    List<ManifestObject> objects,
    KubernetesRelease release,
    Map<String, String> unlisted,
    boolean isPartial) {
  private static final Pattern VERSION = Pattern.compile("v?(1\\.\\d{1,4})(?:[.+-].*)?");

  /// Every cluster has objects of these kinds, and only a dump of everything has them all.
  private static final Set<String> SIGNS_OF_A_WHOLE_DUMP =
      Set.of(
          "Namespace",
          "ClusterRole.rbac.authorization.k8s.io",
          "FlowSchema.flowcontrol.apiserver.k8s.io");

  /// Returns a dump, whose version is that of its newest kubelet.
  ///
  /// @param otherwise the version if no kubelet has one that Binnacle serves
  public static Source ofDump(List<ManifestObject> objects, KubernetesRelease otherwise) {
    Set<String> kinds = objects.stream().map(ManifestObject::groupKind).collect(Collectors.toSet());
    KubernetesRelease release =
        objects.stream()
            .filter(object -> object.is("Node"))
            .flatMap(node -> node.value().text("status", "nodeInfo", "kubeletVersion").stream())
            .flatMap(version -> releaseOf(version).stream())
            .max(Comparator.comparingInt(KubernetesRelease.ALL::indexOf))
            .orElse(otherwise);
    return new Source(
        objects,
        release,
        kinds.contains("Secret") ? Map.of() : Map.of("secrets", "the dump has none"),
        !kinds.containsAll(SIGNS_OF_A_WHOLE_DUMP));
  }

  /// Returns the release of a version such as `v1.36.2-eks-1`, if Binnacle serves it.
  public static Optional<KubernetesRelease> releaseOf(String version) {
    Matcher minor = VERSION.matcher(version);
    return minor.matches() ? KubernetesRelease.find(minor.group(1)) : Optional.empty();
  }

  public Stream<ManifestObject> ofKind(String groupKind) {
    return objects.stream().filter(object -> object.is(groupKind));
  }

  /// Returns why the copy lacks objects of the source, by the name of their resource.
  Map<String, String> missingIn(ClusterCopy copy) {
    ResourceCatalog catalog = copy.catalog();
    Map<String, String> missing = new TreeMap<>(unlisted);
    Set<String> present = new HashSet<>();
    for (ManifestObject object : ClusterDump.withoutControlPlane(objects, catalog)) {
      Optional<ResourceDefinition> resource = catalog.ofKind(object.type());
      String name =
          resource.map(found -> found.address().qualifiedResource()).orElse(object.groupKind());
      present.add(name);
      if (!ClusterDump.isAggregatedApi(object)
          && resource.filter(found -> copy.hasLoaded(found, object)).isEmpty()) {
        missing.putIfAbsent(name, object + " could not be copied");
      }
    }
    if (isPartial) {
      catalog.all().stream()
          .filter(ResourceDefinition::isStored)
          .map(resource -> resource.address().qualifiedResource())
          .filter(name -> !present.contains(name))
          .forEach(name -> missing.putIfAbsent(name, "the dump has none"));
    }
    missing.keySet().removeAll(Journal.NOISE);
    return missing;
  }
}
