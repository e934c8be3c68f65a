package io.binnacle.admission.webhook;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.admission.webhook.WebhookIndex.Match;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.kinds.admission.ReviewResources;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.ObjectReader.Following;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.GroupVersionResource;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The common part of the two admission plugins that call webhooks: finds and calls those of all
/// configurations of one kind, from files and from the API. Thread-safe after [#start].
abstract sealed class WebhookAdmission implements Lifecycle, Checkable
    permits MutatingAdmissionWebhook, ValidatingAdmissionWebhook {
  private final GroupVersionResource resource;
  private final boolean mutating;
  private final String kind;
  private final WebhookSettings settings;
  private final boolean skipsReviews;
  private final PluginContext context;
  private final WebhookConfigurationInformer configurations;
  private @Nullable WebhookCaller caller;
  private @Nullable Following following;

  /// @param mutating whether the webhooks may change objects
  WebhookAdmission(boolean mutating, WebhookSettings settings, PluginContext context) {
    this.kind = mutating ? "MutatingWebhookConfiguration" : "ValidatingWebhookConfiguration";
    this.resource =
        new GroupVersionResource(
            WebhookExemptions.REGISTRATION, "v1", kind.toLowerCase(Locale.ROOT) + "s");
    this.mutating = mutating;
    this.settings = settings;
    this.skipsReviews =
        FeatureGate.EXCLUDE_ADMISSION_WEBHOOK_VIRTUAL_RESOURCES.isEnabledIn(
            context.kubernetesFeatures());
    this.context = context;
    this.configurations = new WebhookConfigurationInformer(context::matchConditions);
  }

  @Override
  public void check() throws SpiException {
    context.webhookClient(settings.kubeConfigFile());
    watchManifests();
  }

  @Override
  public void start() throws SpiException {
    caller = new WebhookCaller(context.webhookClient(settings.kubeConfigFile()), mutating);
    watchManifests();
    following = context.objects().follow(resource, configurations);
  }

  private void watchManifests() throws SpiException {
    Optional<Path> directory = settings.staticManifestsDir();
    StaticWebhookOrder order = StaticWebhookOrder.of(settings, mutating);
    if (directory.isPresent()) {
      context.watchAdmissionManifests(
          directory.get(), List.of(kind), files -> configurations.replaceStatic(files, order));
    }
  }

  @Override
  public void close() {
    if (following != null) {
      following.close();
    }
  }

  /// Returns whether any webhook can be called for a resource.
  boolean mayIntercept(GroupVersionResource requested) {
    if (skipsReviews && ReviewResources.contains(requested.group(), requested.resource())) {
      return false;
    }
    return settings.staticManifestsDir().isPresent() || !WebhookExemptions.isExempt(requested);
  }

  /// Returns the webhooks with a rule that matches a request, in the order in which they are
  /// called.
  ///
  /// @throws RequestRefused when the configurations are not loaded yet
  List<Match> find(AdmissionRequest request, AdmissionContext admission) throws RequestRefused {
    if (WebhookExemptions.isExemptFromStaticWebhooks(request)
        || WebhookExemptions.isExempt(request.resource())
        || WebhookExemptions.isExempt(request)) {
      return findStatic(request, admission);
    }
    return configurations
        .webhooks()
        .orElseThrow(
            () ->
                new RequestRefused(
                    AdmissionErrors.forbidden(request, "not yet ready to handle request")))
        .find(request, admission);
  }

  /// Returns those results of [#find] that come from files.
  List<Match> findStatic(AdmissionRequest request, AdmissionContext admission)
      throws RequestRefused {
    return WebhookExemptions.isExemptFromStaticWebhooks(request)
        ? List.of()
        : configurations.staticWebhooks().find(request, admission);
  }

  /// Calls a webhook.
  Outcome call(WebhookInvocation invocation, AdmissionContext admission) {
    WebhookCaller started = caller;
    if (started == null) {
      throw new IllegalStateException("the plugin has not been started");
    }
    return started.call(invocation, admission);
  }
}
