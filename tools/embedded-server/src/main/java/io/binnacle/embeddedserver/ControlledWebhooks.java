package io.binnacle.embeddedserver;

import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.embedded.Fault.Effect;
import io.binnacle.embeddedserver.FaultRules.Subject;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.WebhookClient;
import java.time.Duration;
import java.util.Optional;

/// Calls admission webhooks, with the faults that the program has injected. Thread-safe; blocks.
final class ControlledWebhooks implements WebhookClient {
  private static final int UNAVAILABLE = 503;

  private final WebhookClient webhooks;
  private final FaultRules faults;
  private final ControlledTime time;

  ControlledWebhooks(WebhookClient webhooks, FaultRules faults, ControlledTime time) {
    this.webhooks = webhooks;
    this.faults = faults;
    this.time = time;
  }

  @Override
  public ObjectValue call(ObjectValue clientConfig, ObjectValue review, Duration timeout)
      throws CallFailure {
    time.noteOutboundCall();
    return webhooks.call(clientConfig, review, timeout);
  }

  @Override
  public ObjectValue call(
      String webhook, ObjectValue clientConfig, ObjectValue review, Duration timeout)
      throws CallFailure {
    Optional<Effect> effect = faults.match(Subject.ofWebhook(webhook));
    return switch (effect.orElse(null)) {
      case Effect.Refuse(int status) -> throw failure(status);
      case Effect.FailAfterCommit(int status) -> {
        send(webhook, clientConfig, review, timeout);
        throw failure(status);
      }
      case Effect.Delay(Duration delay) -> {
        boolean isTooLong = delay.compareTo(timeout) >= 0;
        sleep(isTooLong ? timeout : delay);
        if (isTooLong) {
          throw new CallFailure(
              "failed to call webhook: Post \""
                  + clientConfig.text("url").orElse("the webhook's Service")
                  + "\": context deadline exceeded",
              UNAVAILABLE);
        }
        yield send(webhook, clientConfig, review, timeout.minus(delay));
      }
      case null, default -> send(webhook, clientConfig, review, timeout);
    };
  }

  private ObjectValue send(
      String webhook, ObjectValue clientConfig, ObjectValue review, Duration timeout)
      throws CallFailure {
    time.noteOutboundCall();
    return webhooks.call(webhook, clientConfig, review, timeout);
  }

  private static CallFailure failure(int status) {
    return new CallFailure(
        "failed to call webhook: the server responded with " + status + ": a fault was injected",
        status);
  }

  private void sleep(Duration duration) throws CallFailure {
    try {
      time.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CallFailure("failed to call webhook: context canceled", UNAVAILABLE, e);
    }
  }
}
