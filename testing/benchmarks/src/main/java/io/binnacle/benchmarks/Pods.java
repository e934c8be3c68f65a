package io.binnacle.benchmarks;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.benchmarks.load.PodManifests;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;

/// Pods for the JMH benchmarks, of the same size as those of `load`.
final class Pods {
  static final ResourceDefinition DEFINITION =
      BuiltInApis.catalog().find(new GroupVersionResource("", "v1", "pods")).orElseThrow();

  private static final PodManifests MANIFESTS = PodManifests.withStoredSize(String::length);

  private Pods() {}

  static byte[] json(int number) {
    return MANIFESTS.manifest(number).getBytes(StandardCharsets.UTF_8);
  }

  static ObjectValue value(int number) {
    return JsonReader.readStored(json(number));
  }
}
