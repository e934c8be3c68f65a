package io.binnacle.encryption;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.SpiException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Errors of a configuration have kube-apiserver's messages.
class EncryptionConfigurationTest {
  private static final String START =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [] | resources: Required value: at least one resources is required
          [{providers: [{identity: {}}]}] | resources[0].resources: Required value: at least one resources[0].resources is required
          [{resources: [secrets]}] | resources[0].providers: Required value: at least one resources[0].providers is required
          [{resources: [secrets, secrets], providers: [{identity: {}}]}] | resources[0].resources: Invalid value: ["secrets","secrets"]: the same resource cannot be specified multiple times
          [{resources: [secrets, '*.'], providers: [{identity: {}}]}] | resources[0].resources: Invalid value: ["secrets","*."]: using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked
          [{resources: ['*'], providers: [{identity: {}}]}] | resources[0].resources[0]: Invalid value: "*": use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources
          [{resources: [Secrets], providers: [{identity: {}}]}] | resources[0].resources[0]: Invalid value: "Secrets": resource name should not contain capital letters
          [{resources: ['secrets.*'], providers: [{identity: {}}]}] | resources[0].resources[0]: Invalid value: "secrets.*": encrypting the same resource across groups is not supported
          [{resources: ['*.events.k8s.io'], providers: [{identity: {}}]}] | resources[0].resources[0]: Invalid value: "*.events.k8s.io": '*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use 'events' instead in the config file
          [{resources: [secrets], providers: [{}]}] | resources[0].providers[0]: Invalid value: provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity
          [{resources: [secrets], providers: [{aescbc: {keys: [{name: a, secret: '%'}]}}]}] | resources[0].providers[0].aescbc.keys[0].secret: Invalid value: "REDACTED": secrets must be base64 encoded
          [{resources: [secrets], providers: [{aescbc: {keys: [{name: a, secret: YWJj}]}}]}] | resources[0].providers[0].aescbc.keys[0].secret: Invalid value: "REDACTED": secret is not of the expected length, got 3, expected one of [16 24 32]
          [{resources: [secrets], providers: [{secretbox: {}}]}] | resources[0].providers[0].secretbox.keys: Required value: at least one keys is required
          [{resources: [secrets], providers: [{kms: {apiVersion: v2, name: a, endpoint: 'http://a'}}]}] | resources[0].providers[0].kms.endpoint: Invalid value: "http://a": unsupported scheme "http" for KMS provider, only unix is supported
          [{resources: [secrets], providers: [{kms: {apiVersion: v2, name: a, endpoint: 'unix:///@kms'}}]}] | resources[0].providers[0].kms.endpoint: Invalid value: "unix:///@kms": Java cannot connect to an abstract socket; use a socket file
          [{resources: [secrets], providers: [{kms: {apiVersion: v2, name: a}}]}] | resources[0].providers[0].kms.endpoint: Invalid value: "": endpoint is a mandatory field for a kms
          [{resources: [secrets], providers: [{identify: {}}]}] | strict decoding error: unknown field "resources[0].providers[0].identify"
          [{resources: ['*.*'], providers: [{identity: {}}]}, {resources: [secrets], providers: [{identity: {}}]}] | resource "secrets" is masked by earlier rule "*.*"
          """)
  void isRefused(String rules, String message) {
    assertThatThrownBy(() -> EncryptionFixture.of(START.strip() + " " + rules))
        .isInstanceOf(SpiException.class)
        .hasMessage(message);
  }
}
