package io.binnacle.clients.webhook;

import io.binnacle.clients.webhook.WebhookClient.Endpoint;
import io.binnacle.kernel.trace.OutgoingCall;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;

/// Calls webhooks for admission plugins. Thread-safe; blocks.
public final class AdmissionWebhookClient implements io.binnacle.spi.webhook.WebhookClient {
  private static final int INTERNAL_ERROR = 500;

  private final WebhookClient client;

  public AdmissionWebhookClient(WebhookClient client) {
    this.client = client;
  }

  @Override
  public ObjectValue call(ObjectValue clientConfig, ObjectValue review, Duration timeout)
      throws CallFailure {
    Endpoint webhook;
    try {
      webhook = client.endpoint(clientConfig);
    } catch (WebhookException e) {
      throw new CallFailure("could not get REST client: " + e.message(), INTERNAL_ERROR, e);
    }
    try (OutgoingCall call = new OutgoingCall(() -> "call the webhook " + address(clientConfig))) {
      return WebhookClient.call(webhook, review, call.headers(), Deadline.after(timeout));
    } catch (WebhookException e) {
      throw new CallFailure("failed to call webhook: " + e.message(), e.statusCode(), e);
    }
  }

  private static String address(ObjectValue clientConfig) {
    ObjectValue service = clientConfig.object("service").orElse(ObjectValue.empty());
    return clientConfig
        .text("url")
        .orElseGet(
            () ->
                "%s.%s.svc%s"
                    .formatted(
                        service.text("name").orElse(""),
                        service.text("namespace").orElse(""),
                        service.text("path").orElse("")));
  }
}
