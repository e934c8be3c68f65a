package io.binnacle.auth;

import io.binnacle.auth.anonymous.AnonymousAuthenticator;
import io.binnacle.auth.bootstrap.BootstrapTokenAuthenticator;
import io.binnacle.auth.oidc.OidcAuthenticator;
import io.binnacle.auth.oidc.OidcConfiguration;
import io.binnacle.auth.requestheader.RequestHeaderAuthenticator;
import io.binnacle.auth.serviceaccount.ServiceAccountAuthenticator;
import io.binnacle.auth.token.PasswordFileAuthenticator;
import io.binnacle.auth.token.TokenFileAuthenticator;
import io.binnacle.auth.webhook.TokenWebhookAuthenticator;
import io.binnacle.auth.x509.ClientCertificateAuthenticator;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import java.util.List;
import java.util.function.Function;

/// Lists the authenticators.
public final class BuiltInAuthenticatorPlugin implements Plugin {

  /// An empty configuration.
  public record NoSettings() {}

  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(
        new Factory<>(
            "anonymous", AnonymousAuthenticator.Configuration.class, AnonymousAuthenticator::new),
        of(
            "bootstrap-token",
            context -> new BootstrapTokenAuthenticator(context.objects(), context.clock())),
        new Factory<>("oidc", OidcConfiguration.class, OidcAuthenticator::new),
        new Factory<>(
            "request-header",
            RequestHeaderAuthenticator.Configuration.class,
            RequestHeaderAuthenticator::new),
        new Factory<>(
            "service-account",
            ServiceAccountAuthenticator.Configuration.class,
            ServiceAccountAuthenticator::of),
        new Factory<>(
            "token-file",
            TokenFileAuthenticator.Configuration.class,
            (settings, context) -> new TokenFileAuthenticator(settings.file(), context)),
        new Factory<>(
            "password-file",
            TokenFileAuthenticator.Configuration.class,
            (settings, context) -> new PasswordFileAuthenticator(settings.file(), context)),
        new Factory<>(
            "token-webhook",
            TokenWebhookAuthenticator.Configuration.class,
            TokenWebhookAuthenticator::new),
        of("client-certificate", _ -> new ClientCertificateAuthenticator()));
  }

  private static AuthenticatorFactory<?> of(
      String name, Function<PluginContext, Authenticator> constructor) {
    return new Factory<>(name, NoSettings.class, (_, context) -> constructor.apply(context));
  }

  private interface Constructor<C> {
    Authenticator create(C configuration, PluginContext context) throws SpiException;
  }

  private record Factory<C extends Record>(
      String name, Class<C> configType, Constructor<C> constructor)
      implements AuthenticatorFactory<C> {
    @Override
    public Authenticator create(C configuration, PluginContext context) throws SpiException {
      return constructor.create(configuration, context);
    }
  }
}
