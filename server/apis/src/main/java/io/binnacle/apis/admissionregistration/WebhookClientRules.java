package io.binnacle.apis.admissionregistration;

import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;

/// Validates `clientConfig` of webhooks, as `ValidateWebhookURL` and `ValidateWebhookService` of
/// Kubernetes do.
public final class WebhookClientRules {
  private static final String FORM = "; desired format: https://host[/path]";

  private WebhookClientRules() {}

  public static void check(ValidatedField client) {
    boolean hasUrl = client.field("url").isPresent();
    if (hasUrl == client.field("service").isPresent()) {
      client.reportRequired("exactly one of url or service is required");
    } else if (hasUrl) {
      checkUrl(client.field("url"));
    } else {
      checkServiceReference(client.field("service"));
    }
  }

  /// Validates the URL of a webhook.
  private static void checkUrl(ValidatedField address) {
    GoUrl parsed;
    try {
      parsed = GoUrl.parse(address.text());
    } catch (GoUrl.Malformed malformed) {
      address.reportRequired("url must be a valid URL: " + malformed.getMessage() + FORM);
      return;
    }
    if (!parsed.scheme().equals("https")) {
      address.reportInvalid(
          "'https' is the only allowed URL scheme" + FORM, FieldError.quote(parsed.scheme()));
    }
    if (parsed.host().isEmpty()) {
      address.reportInvalid("host must be specified" + FORM, "\"\"");
    }
    forbidPart(address, parsed.user(), "user information is not permitted in the URL");
    forbidPart(address, parsed.fragment(), "fragments are not permitted in the URL");
    forbidPart(address, parsed.query(), "query parameters are not permitted in the URL");
  }

  private static void forbidPart(ValidatedField address, String part, String error) {
    if (!part.isEmpty()) {
      address.reportInvalid(error, FieldError.quote(part));
    }
  }

  /// Validates the Service of a webhook. Upstream passes its name and namespace in the wrong order;
  /// like upstream, this reports a missing name at `namespace`, and a missing namespace at `name`.
  private static void checkServiceReference(ValidatedField service) {
    service.field("namespace").withPath(service.path() + ".name").requireNonEmpty();
    service.field("name").withPath(service.path() + ".namespace").requireNonEmpty();
    checkPort(service.field("port"));
    checkPath(service.field("path"));
  }

  /// Validates the port of a Service.
  public static void checkPort(ValidatedField port) {
    long number = port.integer().orElse(0);
    Formats.portNumber(number)
        .forEach(f -> port.reportInvalid("port is not valid: " + f, Long.toString(number)));
  }

  private static void checkPath(ValidatedField path) {
    String text = path.text();
    if (text.isEmpty() || text.equals("/")) {
      return;
    }
    if (text.equals("//")) {
      path.reportInvalid("segment[0] may not be empty");
      return;
    }
    if (!text.startsWith("/")) {
      path.reportInvalid("must start with a '/'");
    }
    String rest = text.substring(1);
    String trimmed = rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
    List<String> segments = List.of(trimmed.split("/", -1));
    for (int i = 0; i < segments.size(); i++) {
      if (segments.get(i).isEmpty()) {
        path.reportInvalid("segment[" + i + "] may not be empty");
        continue;
      }
      for (String error : NameRules.dnsSubdomain(segments.get(i))) {
        path.reportInvalid("segment[" + i + "]: " + error);
      }
    }
  }
}
