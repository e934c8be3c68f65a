package io.binnacle.admission.webhook;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.admission.webhook.WebhookIndex.Match;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds and calls the webhooks of all MutatingWebhookConfigurations or of all
/// ValidatingWebhookConfigurations. Thread-safe after [#start].
final class ConfiguredWebhooks implements Lifecycle, Checkable {
  private final GroupVersionResource resource;
  private final boolean mutating;
  private final Optional<Path> kubeconfig;
  private final PluginContext context;
  private final WebhookConfigurationInformer configurations;
  private @Nullable WebhookCaller caller;
  private @Nullable Following following;

  /// @param resource the resource of the configurations, in the group
  ///   `admissionregistration.k8s.io`
  /// @param mutating whether the webhooks may change objects
  /// @param kubeconfig the file with the credentials for webhooks; empty for none
  ConfiguredWebhooks(
      String resource, boolean mutating, Optional<Path> kubeconfig, PluginContext context) {
    this.resource = new GroupVersionResource(WebhookExemptions.REGISTRATION, "v1", resource);
    this.mutating = mutating;
    this.kubeconfig = kubeconfig;
    this.context = context;
    this.configurations = new WebhookConfigurationInformer(context::matchConditions);
  }

  @Override
  public void check() throws SpiException {
    var _ = context.webhookClient(kubeconfig);
  }

  @Override
  public void start() throws SpiException {
    caller = new WebhookCaller(context.webhookClient(kubeconfig), mutating);
    following = context.objects().follow(resource, configurations);
  }

  @Override
  public void close() {
    if (following != null) {
      following.close();
    }
  }

  /// Returns the webhooks with a rule that matches a request, in the order in which they are
  /// called.
  ///
  /// @throws RequestRefused when the configurations are not loaded yet
  List<Match> find(AdmissionRequest request, AdmissionContext admission) throws RequestRefused {
    if (WebhookExemptions.isExempt(request)) {
      return List.of();
    }
    return configurations
        .webhooks()
        .orElseThrow(
            () ->
                new RequestRefused(
                    AdmissionErrors.forbidden(request, "not yet ready to handle request")))
        .find(request, admission);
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
