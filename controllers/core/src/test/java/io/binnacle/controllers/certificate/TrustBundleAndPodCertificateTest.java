package io.binnacle.controllers.certificate;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.controllers.certificate.crypto.TestRequest;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.certificates.v1.ClusterTrustBundle;
import io.binnacle.views.certificates.v1.PodCertificateRequest;
import io.binnacle.x509.PemBlock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustBundleAndPodCertificateTest {
  private static final GroupVersionResource BUNDLES = ClusterTrustBundle.TYPE.resource();
  private static final GroupVersionResource REQUESTS = PodCertificateRequest.TYPE.resource();
  private static final String SIGNER = "kubernetes.io/kube-apiserver-serving";
  private static final String PREFIX = "kubernetes.io:kube-apiserver-serving:";

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    Files.writeString(directory.resolve("root.crt"), newCa());
    cluster =
        TestCluster.start(
            directory,
            KubernetesRelease.of("1.37").defaults(),
            Map.of(
                "kube-apiserver-serving-clustertrustbundle-publisher-controller",
                ObjectValue.of("root-ca-file", Value.of(directory.resolve("root.crt").toString())),
                "podcertificaterequest-cleaner-controller",
                ObjectValue.empty()));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static String newCa() throws Exception {
    Path file = directory.resolve("new.crt");
    TestRequest.writeAuthority(
        file, directory.resolve("new.key"), "EC", Instant.now().plus(Duration.ofDays(1)));
    return Files.readString(file);
  }

  private static String nameFor(String certificates) {
    return PREFIX + Sha256.hex(certificates).substring(0, 24);
  }

  private static void awaitOnlyBundle(String certificates) {
    eventually(
        "the signer has one bundle, with the CAs of the file",
        () ->
            cluster.list(BUNDLES).stream()
                .map(ClusterTrustBundle::of)
                .filter(bundle -> bundle.spec().signerName().equals(SIGNER))
                .map(bundle -> List.of(bundle.name(), bundle.spec().trustBundle()))
                .toList()
                .equals(List.of(List.of(nameFor(certificates), certificates))));
  }

  private static void createBundle(String name, String signer, String certificates) {
    cluster.create(
        BUNDLES,
        "{metadata: {name: '%s'}, spec: {signerName: %s, trustBundle: %s}}"
            .formatted(name, signer, FieldError.quote(certificates)));
  }

  @Test
  void theBundleOfTheApiServerIsRestoredAndFollowsACaRotation() throws Exception {
    Path file = directory.resolve("root.crt");
    String first = Files.readString(file);
    String second = newCa();
    awaitOnlyBundle(first);

    cluster.patch(
        BUNDLES, nameFor(first), "", "spec: {trustBundle: " + FieldError.quote(second) + "}");
    awaitOnlyBundle(first);
    cluster.delete(BUNDLES, nameFor(first), "");
    awaitOnlyBundle(first);
    createBundle(PREFIX + "forged", SIGNER, second);
    createBundle("example.com:a:x", "example.com/a", second);
    awaitOnlyBundle(first);

    Files.writeString(file, second + first);
    awaitOnlyBundle(second + first);
    assertThat(cluster.find(BUNDLES, "example.com:a:x")).isPresent();
  }

  @Test
  void requestsAreDeletedAfterFifteenMinutes() {
    cluster.create(
        REQUESTS,
        """
            metadata: {name: x}
            spec:
              signerName: example.com/a
              podName: p
              podUID: a
              serviceAccountName: s
              serviceAccountUID: b
              nodeName: node
              nodeUID: c
              stubPKCS10Request: %s
            """
            .formatted(stubRequest()));

    cluster.advance(Duration.ofMinutes(10));
    assertThat(cluster.find(REQUESTS, "x")).isPresent();
    cluster.advance(Duration.ofMinutes(5));
    eventually("it is deleted", () -> cluster.find(REQUESTS, "x").isEmpty());
  }

  private static String stubRequest() {
    byte[] pem = TestCluster.call(() -> TestRequest.of("CN=web", List.of()));
    return Base64.getEncoder().encodeToString(PemBlock.read(pem).getFirst().content().toArray());
  }
}
