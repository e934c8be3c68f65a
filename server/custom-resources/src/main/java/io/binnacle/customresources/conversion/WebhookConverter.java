package io.binnacle.customresources.conversion;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.clients.webhook.WebhookClient;
import io.binnacle.clients.webhook.WebhookException;
import io.binnacle.customresources.conversion.ConvertedObject.ErrorPrefixes;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts custom resources by a webhook, with the errors of upstream's `webhookConverter`. The
/// errors for a single object differ from those for a list. Thread-safe.
final class WebhookConverter implements CustomResourceConverter {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookConverter.class);

  private final KubernetesVersion kubernetes;
  private final WebhookClient webhooks;
  private final ObjectValue clientConfig;
  private final Optional<String> reviewVersion;

  /// @param clientConfig the `clientConfig` of the webhook, which has its address
  /// @param reviewVersions the versions of ConversionReview that the webhook accepts, the preferred
  ///   one first
  WebhookConverter(
      KubernetesVersion kubernetes,
      WebhookClient webhooks,
      ObjectValue clientConfig,
      List<String> reviewVersions) {
    this.kubernetes = kubernetes;
    this.webhooks = webhooks;
    this.clientConfig = clientConfig;
    this.reviewVersion =
        reviewVersions.stream().filter(ConversionReview.VERSIONS::contains).findFirst();
  }

  @Override
  public List<ObjectValue> convert(
      List<ObjectValue> objects, String apiVersion, Deadline deadline) {
    try {
      return callWebhook(objects, apiVersion, deadline);
    } catch (WebhookException e) {
      // The exception has no cause, because requests that fail with a cause are logged as errors of
      // the server.
      LOG.atDebug().setCause(e).log("a conversion webhook failed");
      throw new ApiException(Status.failure(500, "", e.message()));
    }
  }

  /// Calls the webhook for the objects that are not in the wanted version yet.
  private List<ObjectValue> callWebhook(
      List<ObjectValue> objects, String apiVersion, Deadline deadline) throws WebhookException {
    ConversionReview review =
        new ConversionReview(
            reviewVersion.orElseThrow(
                () -> new WebhookException("no supported conversion review versions")),
            UUID.randomUUID().toString());
    List<ObjectValue> sent =
        objects.stream().filter(object -> !version(object).equals(apiVersion)).toList();
    if (sent.isEmpty()) {
      return objects;
    }
    String webhook =
        "conversion webhook for "
            + GroupVersionKind.of(
                version(sent.getFirst()), sent.getFirst().text("kind").orElse(""));
    List<Value> returned;
    try {
      returned =
          review.convertedObjects(
              webhooks.call(clientConfig, review.request(sent, apiVersion), deadline));
    } catch (WebhookException e) {
      throw new WebhookException(webhook + " failed: " + e.message(), e);
    }
    if (returned.size() != sent.size()) {
      throw new WebhookException(
          webhook + " returned " + returned.size() + " objects, expected " + sent.size());
    }
    List<ObjectValue> converted = new ArrayList<>(objects.size());
    int index = 0;
    for (ObjectValue object : objects) {
      if (version(object).equals(apiVersion)) {
        converted.add(object);
      } else {
        converted.add(
            new ConvertedObject(kubernetes, object, returned.get(index), apiVersion)
                .validate(
                    objects.size() == 1
                        ? ErrorPrefixes.ofSingle(webhook)
                        : ErrorPrefixes.ofListItem(webhook, index)));
        index++;
      }
    }
    return converted;
  }

  private static String version(ObjectValue object) {
    return object.text("apiVersion").orElse("");
  }
}
