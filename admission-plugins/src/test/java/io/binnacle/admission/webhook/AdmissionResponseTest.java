package io.binnacle.admission.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.admission.Notation;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Responses that are not what a webhook should send, with the errors of kube-apiserver.
class AdmissionResponseTest {
  private static final String V1 = "kind: AdmissionReview, apiVersion: admission.k8s.io/v1, ";

  private static AdmissionResponse read(String version, String review, boolean mutating)
      throws CallFailure {
    return AdmissionResponse.of(
        Notation.object(review), new AdmissionReview(version, "u"), mutating);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                            | webhook response was absent
          {response: {allowed: true}}                   | expected response.uid="u", got ""
          {response: {uid: x}}                          | expected response.uid="u", got "x"
          {response: {uid: u, patch: YQ==}}             | webhook returned response.patch but not response.patchType
          {response: {uid: u, patchType: JSONPatch}}    | webhook returned response.patchType but not response.patch
          {response: {uid: u, patch: YQ==, patchType: ''}} | webhook returned invalid response.patchType of ""
          """)
  void invalidResponsesAreRejected(String response, String error) {
    String review = "{" + V1 + response.substring(1);
    assertThatThrownBy(() -> read("v1", review, true))
        .hasMessage("received invalid webhook response: " + error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {allowed: 'yes'}          | json: cannot unmarshal string into Go struct field AdmissionResponse.response.allowed of type bool
          {uid: 5}                  | json: cannot unmarshal number into Go struct field AdmissionResponse.response.uid of type types.UID
          {status: {code: '403'}}   | json: cannot unmarshal string into Go struct field Status.response.status.code of type int32
          {warnings: w}             | json: cannot unmarshal string into Go struct field AdmissionResponse.response.warnings of type []string
          {warnings: [3]}           | json: cannot unmarshal number into Go struct field AdmissionResponse.response.warnings of type string
          {auditAnnotations: {a: 1}} | json: cannot unmarshal number into Go struct field AdmissionResponse.response.auditAnnotations of type string
          {patch: a*b}              | illegal base64 data at input byte 1
          """)
  void illTypedResponsesAreRejected(String response, String error) {
    assertThatThrownBy(() -> read("v1", "{" + V1 + "response: " + response + "}", true))
        .hasMessage("failed to call webhook: " + error);
  }

  @Test
  void theFirstVersionIsCheckedLess() throws Exception {
    AdmissionResponse response =
        read("v1beta1", "{response: {allowed: true, uid: other, patch: YQ==}}", true);
    assertThat(response.allowed()).isTrue();
    assertThat(response.patch().utf8()).isEqualTo("a");
    assertThat(response.patchType()).isEqualTo("JSONPatch");
  }

  @Test
  void validatingWebhooksMustNotPatch() {
    assertThatThrownBy(
            () -> read("v1", "{" + V1 + "response: {uid: u, patch: YQ==, patchType: x}}", false))
        .hasMessageEndingWith("validating webhook may not return response.patch");
    assertThatThrownBy(() -> read("v1", "{" + V1 + "response: {uid: u, patchType: x}}", false))
        .hasMessageEndingWith("validating webhook may not return response.patchType");
  }

  @Test
  void theStatusIsReadInFull() throws Exception {
    String status =
        "{code: 422, reason: Invalid, message: m, details: {name: n, group: g, kind: k, uid: x,"
            + " causes: [{reason: r, message: c, field: f}], retryAfterSeconds: 3}}";
    AdmissionResponse response =
        read("v1", "{" + V1 + "response: {uid: u, status: " + status + "}}", false);
    Status read = response.result().orElseThrow();
    assertThat(read.toValue())
        .isEqualTo(
            Notation.object(status)
                .with("kind", Value.of("Status"))
                .with("apiVersion", Value.of("v1"))
                .with("metadata", ObjectValue.empty())
                .with("status", Value.of("Failure")));
  }
}
