package io.binnacle.admission.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateAdmissionTest {
  private static final GroupVersionResource REQUESTS =
      new GroupVersionResource("certificates.k8s.io", "v1", "certificatesigningrequests");
  private static final String CLIENTS = "kubernetes.io/kube-apiserver-client";

  /// Allows one verb on one signer.
  private static SignerAuthorization signers(String verb, String signer) {
    AccessRequest.ResourceAccess allowed =
        new AccessRequest.ResourceAccess(
            Requests.create(REQUESTS, ObjectValue.empty()).user(),
            verb,
            "certificates.k8s.io",
            "*",
            "signers",
            "",
            "",
            signer);
    return new SignerAuthorization(
        access -> access.equals(allowed) ? new Decision.Allow("") : Decision.noOpinion());
  }

  private static ObjectValue request(String signer, String status) {
    return Notation.object(
        "{metadata: {name: x}, spec: {signerName: '%s'}, status: %s}".formatted(signer, status));
  }

  private static String refusal(ValidatingAdmission plugin, AdmissionRequest request)
      throws SpiException {
    return plugin.validate(request) instanceof Verdict.Denied denied
        ? denied.status().code() + " " + denied.status().message()
        : "";
  }

  @ParameterizedTest
  @CsvSource({
    "approve, example.com/a, true",
    "approve, example.com/*, true",
    "approve, example.com/b, false",
    "approve, *, false",
    "approve, example.com, false",
    "sign, example.com/a, false",
  })
  void anApprovalNeedsLeaveForTheSignerOrItsDomain(String verb, String signer, boolean allowed)
      throws SpiException {
    ObjectValue old = request("example.com/a", "{}");
    // The signer of the change does not count.
    ObjectValue changed = request("example.com/b", "{conditions: [{type: Approved}]}");
    assertThat(
            refusal(
                new CertificateApproval(signers(verb, signer)),
                Requests.at("approval", Requests.update(REQUESTS, changed, old))))
        .isEqualTo(
            allowed
                ? ""
                : "403 certificatesigningrequests.certificates.k8s.io \"x\" is forbidden: user not"
                    + " permitted to approve requests with signerName \"example.com/a\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{} | {certificate: YWJj} | true",
        "{certificate: YWJj} | {} | true",
        "{certificate: YWJj} | {certificate: YWJk} | true",
        "{} | {conditions: [{type: Failed}]} | true",
        "{conditions: []} | {} | false",
        "{certificate: YWJj} | {certificate: YWJj} | false",
      })
  void changingCertificateOrConditionsRequiresPermissionToSign(
      String before, String after, boolean asked) throws SpiException {
    AdmissionRequest request =
        Requests.at(
            "status",
            Requests.update(
                REQUESTS, request("example.com/a", after), request("example.com/a", before)));
    assertThat(refusal(new CertificateSigning(signers("approve", "example.com/a")), request))
        .isEqualTo(
            asked
                ? "403 certificatesigningrequests.certificates.k8s.io \"x\" is forbidden: user not"
                    + " permitted to sign requests with signerName \"example.com/a\""
                : "");
    assertThat(refusal(new CertificateSigning(signers("sign", "example.com/*")), request))
        .isEmpty();
  }

  @Test
  void rulesThatCannotBeReadAreNoRejection() {
    Authorizer unread =
        _ -> {
          throw new SpiException(ErrorKind.UNAVAILABLE, "NOT_READY", "not yet");
        };
    AdmissionRequest request =
        Requests.update(REQUESTS, request("example.com/a", "{}"), request("example.com/a", "{}"));
    assertThatThrownBy(
            () -> new CertificateApproval(new SignerAuthorization(unread)).validate(request))
        .hasMessage("not yet");
  }

  @Test
  void permissionForTheDomainSufficesIfTheCheckForTheSignerFails() throws SpiException {
    Authorizer failingForSigner =
        access -> {
          if (((AccessRequest.ResourceAccess) access).name().equals("example.com/*")) {
            return new Decision.Allow("");
          }
          throw new SpiException(ErrorKind.UNAVAILABLE, "NOT_READY", "not yet");
        };
    AdmissionRequest request =
        Requests.update(REQUESTS, request("example.com/a", "{}"), request("example.com/a", "{}"));

    assertThat(refusal(new CertificateApproval(new SignerAuthorization(failingForSigner)), request))
        .isEmpty();
  }

  private static String pem(String file) throws IOException {
    try (InputStream in = CertificateAdmissionTest.class.getResourceAsStream(file + ".pem")) {
      return new String(Objects.requireNonNull(in, file).readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  private static ObjectValue asking(String signer, String text) {
    return request(signer, "{}")
        .withAt(
            Value.of(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII))),
            "spec",
            "request");
  }

  /// The files are named for what their subjects hold; `printable` and `bmp` say `system:masters`
  /// in other kinds of text than UTF-8.
  @ParameterizedTest
  @CsvSource({
    "masters, true",
    "second, true",
    "multi, true",
    "printable, true",
    "bmp, true",
    "dev, false",
    "unit, false",
    "plain, false",
  })
  void rejectsClientCsrsForMasters(String file, boolean refused) throws Exception {
    ValidatingAdmission plugin = new CertificateSubjectRestriction();
    assertThat(refusal(plugin, Requests.create(REQUESTS, asking(CLIENTS, pem(file)))))
        .isEqualTo(
            refused
                ? "403 certificatesigningrequests.certificates.k8s.io \"x\" is forbidden: use of"
                    + " kubernetes.io/kube-apiserver-client signer with system:masters group is not"
                    + " allowed"
                : "");
    assertThat(refusal(plugin, Requests.create(REQUESTS, asking("example.com/a", pem(file)))))
        .isEmpty();
  }

  @Test
  void rejectsAnUnparsableCsr() throws Exception {
    ValidatingAdmission plugin = new CertificateSubjectRestriction();
    String masters = pem("masters");
    for (String text :
        new String[] {
          "",
          "text",
          masters.replace("MIH", "AIH"),
          masters.replaceAll("(?s)\n.*\n", "\n\n"),
          masters.replaceAll("(?s)(\n.{30}).*\n", "$1\n"),
        }) {
      assertThat(refusal(plugin, Requests.create(REQUESTS, asking(CLIENTS, text))))
          .contains("failed to parse CSR");
    }
    assertThat(refusal(plugin, Requests.create(REQUESTS, asking(CLIENTS, masters + pem("dev")))))
        .contains("is not allowed");
    assertThat(
            refusal(
                plugin,
                Requests.create(
                    REQUESTS, asking(CLIENTS, masters.replaceFirst("\n", "\nProc-Type: a\n\n")))))
        .contains("is not allowed");
  }

  @ParameterizedTest
  @CsvSource({
    "CREATE, '', subject",
    "UPDATE, '', none",
    "UPDATE, approval, approval",
    "UPDATE, status, signing",
    "DELETE, '', none",
  })
  void eachPluginLooksAtItsOwnPart(Operation operation, String subresource, String expected) {
    SignerAuthorization signers = signers("", "");
    List<String> looking = new ArrayList<>();
    Map.of(
            "subject", new CertificateSubjectRestriction(),
            "approval", new CertificateApproval(signers),
            "signing", new CertificateSigning(signers))
        .forEach(
            (name, plugin) -> {
              if (plugin.handles(operation, REQUESTS, subresource)) {
                looking.add(name);
              }
            });
    assertThat(looking).isEqualTo(expected.equals("none") ? List.of() : List.of(expected));
  }
}
