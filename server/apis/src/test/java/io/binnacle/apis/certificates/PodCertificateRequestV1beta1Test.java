package io.binnacle.apis.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PodCertificateRequestV1beta1Test {
  /// A sample of the stored format, which every later release must read.
  private static final ObjectValue STORED =
      JsonReader.readStored(
          """
          {"kind":"PodCertificateRequest","apiVersion":"certificates.k8s.io/v1",
           "metadata":{"name":"a","namespace":"default"},
           "spec":{"signerName":"example.com/s","podName":"p","podUID":"1","serviceAccountName":"default",
             "serviceAccountUID":"2","nodeName":"n","nodeUID":"3","maxExpirationSeconds":86400,
             "pkixPublicKey":"a2V5","proofOfPossession":"cHJvb2Y="},
           "status":{}}
          """
              .getBytes(StandardCharsets.UTF_8));

  @Test
  void theStoredKeyAndProofAreServedInV1beta1AndStoredAgain() {
    ObjectValue served = conversion("v1beta1").toServed(STORED);
    ObjectValue stored = conversion("v1beta1").toStorage(served);

    assertThat(served.text("apiVersion")).contains("certificates.k8s.io/v1beta1");
    assertThat(served.text("spec", "pkixPublicKey")).contains("a2V5");
    assertThat(stored.text("apiVersion")).contains("certificates.k8s.io/v1");
    assertThat(stored.text("spec", "pkixPublicKey")).contains("a2V5");
    assertThat(stored.text("spec", "proofOfPossession")).contains("cHJvb2Y=");
  }

  @Test
  void v1ShowsNeither() {
    ObjectValue served = conversion("v1").toServed(STORED);

    assertThat(served.at("spec", "pkixPublicKey")).isEmpty();
    assertThat(served.at("spec", "proofOfPossession")).isEmpty();
  }

  private static StorageConversion conversion(String version) {
    return BuiltInApis.of(OptionalApis.allOf(KubernetesRelease.LATEST))
        .catalog()
        .findServed(
            new GroupVersionResource("certificates.k8s.io", version, "podcertificaterequests"))
        .orElseThrow()
        .storageConversion();
  }
}
