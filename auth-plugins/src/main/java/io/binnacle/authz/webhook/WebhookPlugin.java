package io.binnacle.authz.webhook;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.AuthorizerFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Offers the authorizer `webhook`.
public final class WebhookPlugin implements Plugin {
  @Override
  public List<AuthorizerFactory<?>> authorizers() {
    return List.of(new Factory());
  }

  /// The effect of a failed call.
  public enum FailurePolicy {
    /// The next authorizer decides.
    NO_OPINION,
    /// The request is refused.
    DENY
  }

  /// @param name the webhook's name in metrics
  /// @param kubeconfig a kubeconfig with the webhook's address and credentials; required
  /// @param version the SubjectAccessReview version to send: `v1` or `v1beta1`
  /// @param timeout how long to wait for a response; at most 30 seconds
  /// @param authorizedTtl how long to cache "authorized" responses; `0s` disables caching
  /// @param unauthorizedTtl how long to cache "unauthorized" responses; `0s` disables caching
  /// @param failurePolicy what to do if the webhook fails: consult the next authorizer, or deny the
  ///   request
  /// @param matchConditions CEL expressions on `request`; the webhook is called only if all are
  ///   true
  public record Configuration(
      @Default("default") String name,
      Optional<Path> kubeconfig,
      @Default("v1beta1") String version,
      @Default("30s") Duration timeout,
      @Default("5m") Duration authorizedTtl,
      @Default("30s") Duration unauthorizedTtl,
      @Default("no-opinion") FailurePolicy failurePolicy,
      List<String> matchConditions) {}

  private static final class Factory implements AuthorizerFactory<Configuration> {
    @Override
    public String name() {
      return "webhook";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authorizer create(Configuration configuration, PluginContext context)
        throws SpiException {
      Path kubeconfig =
          configuration
              .kubeconfig()
              .orElseThrow(
                  () ->
                      SpiException.misconfigured(
                          "authorization-mode Webhook's authorization config file not passed; set"
                              + " --authorization-webhook-config-file"));
      if (!configuration.version().equals("v1") && !configuration.version().equals("v1beta1")) {
        throw SpiException.misconfigured(
            "unsupported webhook authorizer version \""
                + configuration.version()
                + "\", supported versions are \"v1\", \"v1beta1\"");
      }
      return new WebhookAuthorizer(configuration, kubeconfig, context);
    }
  }
}
