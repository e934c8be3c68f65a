package io.binnacle.apimachinery.builtin;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.List;
import java.util.Map;

/// The enum values that OpenAPI publishes. They are apart from the schemas, which every server
/// reads at startup.
public final class BuiltInEnums {
  private BuiltInEnums() {}

  /// Returns the values of each field, or of its items, by names such as
  /// `io.k8s.api.core.v1.PodSpec.restartPolicy`.
  public static Map<String, List<String>> of(KubernetesVersion version) {
    return JarResource.text(BuiltInEnums.class, "enums.txt")
        .lines()
        .filter(line -> !line.startsWith("#") && VersionRange.includes(line, version))
        .map(line -> line.split("\t", -1))
        .collect(HashTables.toMap(row -> row[0], row -> List.of(row[1].split(",", -1))));
  }
}
