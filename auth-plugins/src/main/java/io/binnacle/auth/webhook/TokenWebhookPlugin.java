package io.binnacle.auth.webhook;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Offers the authenticator `token-webhook`.
public final class TokenWebhookPlugin implements Plugin {
  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Factory());
  }

  /// @param configFile a kubeconfig with the webhook's address and credentials
  /// @param version the TokenReview version to send: `v1` or `v1beta1`
  /// @param cacheTtl how long to cache responses
  public record Configuration(
      Path configFile, @Default("v1beta1") String version, @Default("2m") Duration cacheTtl) {
    public Configuration {
      if (!version.equals("v1") && !version.equals("v1beta1")) {
        throw new IllegalArgumentException(
            "unsupported authentication webhook version \""
                + version
                + "\", supported versions are \"v1\", \"v1beta1\"");
      }
    }
  }

  private static final class Factory implements AuthenticatorFactory<Configuration> {
    @Override
    public String name() {
      return "token-webhook";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authenticator create(Configuration configuration, PluginContext context) {
      return new TokenWebhookAuthenticator(configuration, context);
    }
  }
}
