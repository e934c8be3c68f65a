package io.binnacle.clients.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionWebhookClientTest {
  private static final ObjectValue REVIEW =
      ObjectValue.of("apiVersion", Value.of("example.com/v1")).with("kind", Value.of("Review"));

  private final AdmissionWebhookClient client =
      new AdmissionWebhookClient(
          new WebhookClient(
              (_, name, _) -> {
                throw new WebhookException("service \"" + name + "\" not found");
              }));

  private CallFailure failure(ObjectValue clientConfig) {
    return catchThrowableOfType(
        CallFailure.class, () -> client.call(clientConfig, REVIEW, Duration.ofSeconds(20)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "404 | not found | 404 | the server could not find the requested resource",
        "500 | {\"kind\": \"Status\", \"apiVersion\": \"v1\", \"status\": \"Failure\","
            + " \"code\": 507, \"message\": \"full\"} | 507 | full",
        "200 | {\"kind\": \"Pod\", \"apiVersion\": \"v1\"} | 503 | no kind \"Pod\" is registered"
            + " for version \"v1\" in scheme \"pkg/runtime/scheme.go:111\""
      })
  void reportsStatusCodeOfError(int status, String body, int code, String message)
      throws Exception {
    try (TestWebhook webhook = TestWebhook.start(TestWebhook.answering(status, "", body))) {
      CallFailure failure = failure(webhook.clientConfig());
      assertThat(failure).hasMessage("failed to call webhook: " + message);
      assertThat(failure.statusCode()).isEqualTo(code);
    }
  }

  @Test
  void aConfigurationThatCannotBeUsedIsNoFailureOfTheWebhook() {
    CallFailure failure =
        failure(
            ObjectValue.of("url", Value.of("https://127.0.0.1:1/"))
                .with("caBundle", Value.of("bm9uc2Vuc2U=")));
    assertThat(failure)
        .hasMessage(
            "could not get REST client: unable to load root certificates: unable to parse bytes as"
                + " PEM block");
    assertThat(failure.statusCode()).isEqualTo(500);
  }
}
