package io.binnacle.embeddedserver;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.WebhookCertificate;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Replaces references to a Service in webhook configurations and CRDs with a URL on this machine,
/// as envtest does. For one use by one thread.
final class WebhookRedirection {
  private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
  private static final String DEFINITIONS =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

  private final ToolRequests requests;
  private final String service;
  private final int port;
  private final String caBundle;

  /// The Services that webhooks refer to, as `NAMESPACE/NAME`.
  private final Set<String> found = new TreeSet<>();

  /// @param service `NAMESPACE/NAME`, or `*` for all
  WebhookRedirection(
      ToolRequests requests, String service, int port, WebhookCertificate certificate) {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port: " + port + ": must be from 1 to 65535");
    }
    this.requests = requests;
    this.service = service;
    this.port = port;
    this.caBundle =
        Base64.getEncoder().encodeToString(certificate.caPem().getBytes(StandardCharsets.US_ASCII));
  }

  /// @throws ControlPlaneException if no webhook refers to the Service
  void run() {
    redirectAdmission(ADMISSION + "mutatingwebhookconfigurations");
    redirectAdmission(ADMISSION + "validatingwebhookconfigurations");
    redirectConversion();
    if (found.isEmpty()) {
      throw new ControlPlaneException(
          "no webhook configuration or CRD refers to a Service: load them before redirecting"
              + " their webhooks");
    }
    if (found.stream().noneMatch(this::isSelected)) {
      throw new ControlPlaneException(
          "no webhook refers to the Service \"" + service + "\"" + Suggestion.of(service, found));
    }
  }

  private void redirectAdmission(String collection) {
    for (ObjectValue configuration : requests.get(collection, ToolRequests.JSON).objects("items")) {
      List<ObjectValue> webhooks = configuration.objects("webhooks");
      List<ObjectValue> redirected = webhooks.stream().map(this::redirect).toList();
      if (!redirected.equals(webhooks)) {
        patch(
            collection,
            configuration,
            ObjectValue.of("webhooks", new ListValue(List.copyOf(redirected))));
      }
    }
  }

  private void redirectConversion() {
    for (ObjectValue definition : requests.get(DEFINITIONS, ToolRequests.JSON).objects("items")) {
      Optional<ObjectValue> webhook = definition.object("spec", "conversion", "webhook");
      Optional<ObjectValue> redirected = webhook.map(this::redirect);
      if (redirected.isPresent() && !redirected.equals(webhook)) {
        // A merge patch keeps a field unless it is null.
        ObjectValue change = redirected.get().withAt(NullValue.NULL, "clientConfig", "service");
        patch(
            DEFINITIONS,
            definition,
            ObjectValue.empty().withAt(change, "spec", "conversion", "webhook"));
      }
    }
  }

  private void patch(String collection, ObjectValue object, ObjectValue patch) {
    requests.mergePatch(collection + "/" + object.text("metadata", "name").orElseThrow(), patch);
  }

  private ObjectValue redirect(ObjectValue webhook) {
    Optional<ObjectValue> reference = webhook.object("clientConfig", "service");
    if (reference.isEmpty()) {
      return webhook;
    }
    String name =
        reference.get().text("namespace").orElse("")
            + "/"
            + reference.get().text("name").orElse("");
    found.add(name);
    String url = "https://127.0.0.1:" + port + reference.get().text("path").orElse("");
    return isSelected(name)
        ? webhook.with(
            "clientConfig", ObjectValue.builder().put("url", url).put("caBundle", caBundle).build())
        : webhook;
  }

  private boolean isSelected(String name) {
    return service.equals("*") || service.equals(name);
  }
}
