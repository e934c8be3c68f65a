package io.binnacle.apimachinery;

import io.binnacle.spi.webhook.JsonClient;
import java.time.Duration;

/// A [JsonClient] that a test writes as a lambda.
@FunctionalInterface
public interface PostOnlyClient extends JsonClient {
  @Override
  default Response get(String url, String bearerToken, Duration timeout) {
    throw new AssertionError("unexpected GET " + url);
  }
}
