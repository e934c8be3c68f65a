package io.binnacle.rehearse;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.WebhookClient;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/// Allows every request in place of the admission webhooks, and notes those that a change calls.
/// Thread-safe.
final class AbsentWebhooks implements WebhookClient {
  /// Controllers write these for any Pod, and hardly a webhook that matches them looks at them.
  private static final Pattern INCIDENTAL =
      Pattern.compile("events|leases|endpoints|endpointslices|ipaddresses");

  private final Unknowns unknowns;
  private volatile Scope scope = Scope.NOTHING;

  /// The calls to note.
  enum Scope {
    NOTHING,
    /// Those for the command's requests, and for what controllers create and delete.
    WRITES,
    /// Also those for the dry runs of the rehearsal itself.
    TRIALS
  }

  AbsentWebhooks(Unknowns unknowns) {
    this.unknowns = unknowns;
  }

  void note(Scope calls) {
    scope = calls;
  }

  @Override
  public ObjectValue call(ObjectValue clientConfig, ObjectValue review, Duration timeout)
      throws CallFailure {
    throw new CallFailure("failed to call webhook: the copy of a cluster calls none", 503);
  }

  @Override
  public ObjectValue call(
      String webhook, ObjectValue clientConfig, ObjectValue review, Duration timeout) {
    ObjectValue request = review.object("request").orElseThrow();
    if (bearsOnChange(request)) {
      String namespace = request.text("namespace").map(name -> " in namespace " + name).orElse("");
      unknowns.add(
          Unknown.Type.WEBHOOK,
          webhook,
          "can reject or change a request to %s %s%s"
              .formatted(
                  request.text("operation").orElse("").toLowerCase(Locale.ROOT),
                  request.text("resource", "resource").orElse(""),
                  namespace));
    }
    ObjectValue allowed =
        ObjectValue.of("uid", request.get("uid").orElseThrow()).with("allowed", Value.of(true));
    return review.without("request").with("response", allowed);
  }

  private boolean bearsOnChange(ObjectValue request) {
    String resource = request.text("resource", "resource").orElse("");
    if (scope == Scope.NOTHING || resource.endsWith("reviews")) {
      return false;
    }
    if (CommandTraffic.currentRequest().isPresent()) {
      return true;
    }
    return !request.hasTextAt("UPDATE", "operation")
        && !INCIDENTAL.matcher(resource).matches()
        && (scope == Scope.TRIALS || !request.flag("dryRun"));
  }
}
