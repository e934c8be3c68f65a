package io.binnacle.admission.webhook;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/// Offers the admission plugins `mutating-admission-webhook` and `validating-admission-webhook`.
/// They run after the plugins that set defaults, so that webhooks receive complete objects.
public final class WebhookPlugin implements Plugin {

  /// The configuration of either plugin.
  ///
  /// @param kubeConfigFile a kubeconfig whose users provide the credentials for calling webhooks
  public record WebhookSettings(Optional<Path> kubeConfigFile) {}

  private record Factory(
      String name,
      int order,
      BiFunction<Optional<Path>, PluginContext, AdmissionPlugin> constructor)
      implements AdmissionFactory<WebhookSettings> {

    @Override
    public Class<WebhookSettings> configType() {
      return WebhookSettings.class;
    }

    @Override
    public AdmissionPlugin create(WebhookSettings settings, PluginContext context) {
      return constructor.apply(settings.kubeConfigFile(), context);
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        new Factory(
            "mutating-admission-webhook",
            6_200,
            (kubeconfig, context) ->
                new MutatingAdmissionWebhook(
                    new ConfiguredWebhooks(
                        "mutatingwebhookconfigurations",
                        /* mutating= */ true,
                        kubeconfig,
                        context))),
        new Factory(
            "validating-admission-webhook",
            6_400,
            (kubeconfig, context) ->
                new ValidatingAdmissionWebhook(
                    new ConfiguredWebhooks(
                        "validatingwebhookconfigurations",
                        /* mutating= */ false,
                        kubeconfig,
                        context))));
  }
}
