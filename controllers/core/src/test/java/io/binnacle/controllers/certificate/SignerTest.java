package io.binnacle.controllers.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.certificate.crypto.TestRequest;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.SpiException;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.x509.Csr;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignerTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String NODE = "O=system:nodes,CN=system:node:one";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      textBlock =
          """
          KUBELET_CLIENT    | NODE                    | | digital signature,client auth                  | -
          KUBELET_CLIENT    | NODE                    | | digital signature,client auth,key encipherment | -
          KUBELET_CLIENT    | NODE                    | | client auth              | usages did not match [client auth digital signature key encipherment]
          KUBELET_CLIENT    | NODE                    | DNS=a | digital signature,client auth | DNS subjectAltNames are not allowed
          KUBELET_CLIENT    | NODE                    | EMAIL=a@b | digital signature,client auth | Email subjectAltNames are not allowed
          KUBELET_CLIENT    | NODE                    | IP=10.0.0.1 | digital signature,client auth | IP subjectAltNames are not allowed
          KUBELET_CLIENT    | O=system:nodes,CN=admin | | digital signature,client auth | subject common name does not begin with system:node:
          KUBELET_CLIENT    | O=system:masters,CN=system:node:one | | digital signature,client auth | subject organization is not system:nodes
          KUBELET_CLIENT    | O=system:nodes,O=x,CN=system:node:one | | digital signature,client auth | subject organization is not system:nodes
          KUBELET_SERVING   | NODE                    | DNS=a IP=10.0.0.1 | digital signature,server auth | -
          KUBELET_SERVING   | NODE                    | | digital signature,server auth | DNS or IP subjectAltName is required
          KUBELET_SERVING   | NODE                    | DNS=a URI=a:b | digital signature,server auth | URI subjectAltNames are not allowed
          KUBELET_SERVING   | NODE                    | DNS=a | client auth | usages did not match [digital signature key encipherment server auth]
          API_SERVER_CLIENT | CN=anybody              | DNS=a | client auth | -
          API_SERVER_CLIENT | CN=anybody              | | digital signature | missing required usage for client certificate: client auth
          API_SERVER_CLIENT | CN=anybody              | | client auth,server auth | invalid usage for client certificate: server auth
          API_SERVER_CLIENT | O=a,O=system:masters,CN=jane | | client auth | use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed
          LEGACY_UNKNOWN    | O=system:masters,CN=jane | | client auth | use of kubernetes.io/legacy-unknown signer with system:masters group is not allowed
          LEGACY_UNKNOWN    | CN=anybody              | | server auth | -
          """)
  void signersHaveRules(Signer signer, String subject, String names, String usages, String error)
      throws Exception {
    byte[] request =
        TestRequest.of(
            subject.equals("NODE") ? NODE : subject,
            names == null ? List.of() : List.of(names.split(" ", -1)));
    assertThat(signer.error(Csr.parse(request), Set.of(usages.split(",", -1))))
        .isEqualTo(Optional.ofNullable(error));
  }

  /// All times are in minutes.
  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "-, 10000, 100000, 9995", // the maximum
        "5000, 10000, 100000, 4995", // what was asked for
        "20000, 10000, 100000, 9995",
        "10, 10000, 100000, 10",
        "1, 10000, 100000, 10", // the minimum
        "479, 10000, 100000, 479", // short: it does not end earlier
        "480, 10000, 100000, 475",
        "5000, 10000, 1000, 1000", // not longer than the authority
      })
  void certificatesHaveTheRequestedLifetime(Long wanted, long longest, long authority, long end)
      throws Exception {
    assertThat(
            Validity.of(
                Optional.ofNullable(wanted).map(minutes -> minutes * 60),
                Duration.ofMinutes(longest),
                NOW,
                NOW.plus(Duration.ofMinutes(authority))))
        .isEqualTo(
            new Validity(NOW.minus(Duration.ofMinutes(5)), NOW.plus(Duration.ofMinutes(end))));
  }

  @Test
  void anExpiredCaSignsNothing() {
    assertThatThrownBy(() -> Validity.of(Optional.empty(), Duration.ofHours(1), NOW, NOW))
        .isInstanceOf(SpiException.class)
        .hasMessageContaining("expired at");
  }

  /// The ends are in hours after the creation, of which all conditions are an hour later.
  @ParameterizedTest
  @CsvSource({
    "'', '', 24",
    "Approved, '', 25",
    "Approved, eA==, 2",
    "Denied, '', 2",
    "Failed, '', 2",
    "Approved Failed, '', 2",
    "Other, '', ",
  })
  void requestsAreKeptForSomeTime(String conditions, String certificate, Integer end) {
    String list =
        Stream.of(conditions.split(" ", -1))
            .filter(type -> !type.isEmpty())
            .map("{type: %s, lastUpdateTime: \"2026-01-01T01:00:00Z\"},"::formatted)
            .reduce("", String::concat);
    assertThat(
            Retention.endOf(
                CertificateSigningRequest.of(
                    TestCluster.parse(
                        """
                        metadata: {creationTimestamp: "2026-01-01T00:00:00Z"}
                        status: {certificate: "%s", conditions: [%s]}
                        """
                            .formatted(certificate, list))),
                KubernetesRelease.DEFAULT.version()))
        .isEqualTo(Optional.ofNullable(end).map(hours -> NOW.plus(Duration.ofHours(hours))));
  }

  @Test
  void before135AnApprovedRequestIsKeptUntilItIsSigned() {
    CertificateSigningRequest approved =
        CertificateSigningRequest.of(
            TestCluster.parse(
                "status: {conditions: [{type: Approved, lastUpdateTime: '2026-01-01T01:00:00Z'}]}"));

    assertThat(Retention.endOf(approved, KubernetesRelease.of("1.34").version())).isEmpty();
    assertThat(Retention.endOf(approved, KubernetesRelease.of("1.35").version())).isPresent();
  }
}
