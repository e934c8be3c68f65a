package io.binnacle.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.kernel.catalog.ServedResource;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnaggregatedDiscoveryTest {
  /// All but the second stand for beta versions.
  @ParameterizedTest
  @CsvSource({
    "1.34, resource.k8s.io, deviceclasses, weQRMT6DeYM=",
    "1.35, resource.k8s.io, deviceclasses, Yk2PTc1Ybxk=",
    "1.36, apiextensions.k8s.io, customresourcedefinitions, jfWCUB31mvA=",
    "1.37, certificates.k8s.io, clustertrustbundles, v5yhuVertL4=",
  })
  void storageVersionHashesAreThoseOfKubeApiserver(
      String version, String group, String resource, String hash) {
    KubernetesRelease release = KubernetesRelease.of(version);
    List<ServedResource> served = BuiltInApis.of(release.defaults()).catalog().of(group, "v1");

    assertThat(UnaggregatedDiscovery.resources(group, "v1", served, release).objects("resources"))
        .filteredOn(entry -> entry.hasTextAt(resource, "name"))
        .extracting(entry -> entry.text("storageVersionHash").orElse(""))
        .containsExactly(hash);
  }
}
