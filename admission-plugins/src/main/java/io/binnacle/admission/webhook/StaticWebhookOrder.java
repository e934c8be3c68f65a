package io.binnacle.admission.webhook;

import io.binnacle.spi.SpiException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// When the webhooks from files are called, compared with those of the API.
enum StaticWebhookOrder {
  FIRST,
  LAST,
  BY_NAME;

  /// @param mutating whether the webhooks are called one after the other, so that an order matters
  static StaticWebhookOrder of(WebhookSettings settings, boolean mutating) throws SpiException {
    if (settings.staticOrder().isEmpty()) {
      return FIRST;
    }
    StaticWebhookOrder order =
        switch (settings.staticOrder().get()) {
          case "StaticFirst" -> FIRST;
          case "StaticLast" -> LAST;
          case "ByName" -> BY_NAME;
          default ->
              throw SpiException.misconfigured(
                  "staticOrder must be ByName, StaticFirst or StaticLast");
        };
    if (settings.staticManifestsDir().isEmpty()) {
      throw SpiException.misconfigured("staticOrder may only be set with staticManifestsDir");
    }
    if (!mutating && order != FIRST) {
      throw SpiException.misconfigured("staticOrder of validating webhooks must be StaticFirst");
    }
    return order;
  }

  List<Webhook> merge(List<Webhook> fromFiles, List<Webhook> stored) {
    return switch (this) {
      case FIRST -> Stream.concat(fromFiles.stream(), stored.stream()).toList();
      case LAST -> FIRST.merge(stored, fromFiles);
      case BY_NAME ->
          FIRST.merge(fromFiles, stored).stream()
              .sorted(Comparator.comparing(Webhook::configuration))
              .toList();
    };
  }
}
