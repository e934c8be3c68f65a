package io.binnacle.apimachinery.builtin;

import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.schema.SchemaFile;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The schemas of the Kubernetes kinds and of the types in them. They come from `api-facts.txt` in
/// this package, to which the build adds `descriptions.txt`.
public final class BuiltInSchemas {
  private static final Map<KubernetesVersion, SchemaSet> BY_VERSION = new ConcurrentHashMap<>();

  /// The packages of the groups whose types are not in the Go module `k8s.io/api`.
  private static final Map<String, String> PACKAGES =
      Map.of(
          "apiregistration", "io.k8s.kube-aggregator.pkg.apis.apiregistration.",
          "apiextensions", "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.");

  private BuiltInSchemas() {}

  /// Returns the schemas of a version, always as the same instances.
  public static SchemaSet of(KubernetesVersion version) {
    return BY_VERSION.computeIfAbsent(
        version,
        _ ->
            SchemaFile.parse(
                JarResource.text(BuiltInSchemas.class, "api-facts.txt"),
                line -> VersionRange.includes(line, version),
                VersionChange.EMBEDDED_STRUCTS_IN_ERRORS.isIn(version)));
  }

  /// Returns the schema of a kind in a version.
  public static StructSchema of(KubernetesVersion version, GroupVersionKind kind) {
    return of(version).get(nameOf(kind));
  }

  /// Returns the OpenAPI name of a type. It has only the first label of the group:
  /// `io.k8s.api.networking.v1.Ingress`.
  public static String nameOf(GroupVersionKind type) {
    String label = goPackage(type.group());
    String prefix = PACKAGES.getOrDefault(label, "io.k8s.api." + label + ".");
    return prefix + type.version() + "." + type.kind();
  }

  /// Returns the name of the Go package of an API group: its first label, or `core`.
  public static String goPackage(String group) {
    return group.isEmpty() ? "core" : group.split("\\.", 2)[0];
  }
}
