package io.binnacle.apis.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.apis.kind.ClusterLookups;
import io.binnacle.apis.kind.TestClusterLookups;
import io.binnacle.apis.kind.TestWriteContext;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodCertificateRequestV1beta1Test {
  private static final KubernetesFeatures FEATURES = OptionalApis.allOf(KubernetesRelease.LATEST);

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

  @Test
  void aRequestThatIsDeletedThroughV1CanLoseItsFinalizer() throws Exception {
    String path = "/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests/a";
    String release = "{\"metadata\":{\"finalizers\":null}}";
    String request =
        """
        {"metadata":{"name":"a","finalizers":["example.com/f"]},
         "spec":{"signerName":"example.com/s","podName":"p","podUID":"a","serviceAccountName":"default",
           "serviceAccountUID":"2","nodeName":"n","nodeUID":"3",
           "pkixPublicKey":"MCowBQYDK2VwAyEApOcxAWekdJyh/nRJ4m3ZGd3g7pAcPtvv09fo+VLrYEw=",
           "proofOfPossession":
             "Uc+xttdeyFV7TFxl+Db/SE/FvV5atzDA7QCxH5gcD/O6T/K/KyUIxaK1bag1MvZAWKbSdwI8jshfX3XXb6fqDQ=="}}
        """;
    try (EngineFixture engine = new EngineFixture(FEATURES)) {
      engine.send(
          "POST /apis/certificates.k8s.io/v1beta1/namespaces/default/podcertificaterequests",
          request);
      assertThat(engine.patch(path, release).text("message")).contains("field is immutable");

      engine.send("DELETE " + path);

      assertThat(engine.patch(path, release).code()).isEqualTo(200);
      assertThat(engine.send("GET " + path).code()).isEqualTo(404);
    }
  }

  @Test
  void onlyTheSignerMayDropTheKeyWithAnUnchangedStatus() {
    ClusterLookups denying =
        new ClusterLookups(
            TestClusterLookups.empty().allocations(),
            _ -> false,
            _ -> Optional.of("denied"),
            (_, _) -> Optional.empty());
    Strategy strategy = new PodCertificateRequestStrategy(KindTraits.plain(), denying, FEATURES);
    UserInfo user = new UserInfo("other-signer", "", List.of(), Map.of());
    WriteContext context =
        TestWriteContext.of(
            user, new ObjectKey("default", "a"), Instant.EPOCH, /* dryRun= */ false);
    ObjectValue beta = conversion("v1beta1").toServed(STORED);
    ObjectValue stable = conversion("v1").toServed(STORED);

    assertThat(strategy.validateStatus(beta, beta, context)).isEmpty();
    assertThat(strategy.validateStatus(stable, stable, context))
        .singleElement()
        .asString()
        .contains("is not permitted to \"sign\"");
  }

  private static StorageConversion conversion(String version) {
    return BuiltInApis.of(FEATURES)
        .catalog()
        .findServed(
            new GroupVersionResource("certificates.k8s.io", version, "podcertificaterequests"))
        .orElseThrow()
        .storageConversion();
  }
}
