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
        AuthenticatorFactory.of(
            "anonymous", AnonymousAuthenticator.Configuration.class, AnonymousAuthenticator::new),
        of(
            "bootstrap-token",
            context -> new BootstrapTokenAuthenticator(context.objects(), context.clock())),
        AuthenticatorFactory.of("oidc", OidcConfiguration.class, OidcAuthenticator::new),
        AuthenticatorFactory.of(
            "request-header",
            RequestHeaderAuthenticator.Configuration.class,
            RequestHeaderAuthenticator::new),
        AuthenticatorFactory.of(
            "service-account",
            ServiceAccountAuthenticator.Configuration.class,
            ServiceAccountAuthenticator::of),
        AuthenticatorFactory.of(
            "token-file",
            TokenFileAuthenticator.Configuration.class,
            (settings, context) -> new TokenFileAuthenticator(settings.file(), context)),
        AuthenticatorFactory.of(
            "password-file",
            TokenFileAuthenticator.Configuration.class,
            (settings, context) -> new PasswordFileAuthenticator(settings.file(), context)),
        AuthenticatorFactory.of(
            "token-webhook",
            TokenWebhookAuthenticator.Configuration.class,
            TokenWebhookAuthenticator::new),
        of("client-certificate", _ -> new ClientCertificateAuthenticator()));
  }

  private static AuthenticatorFactory<?> of(
      String name, Function<PluginContext, Authenticator> constructor) {
    return AuthenticatorFactory.of(
        name, NoSettings.class, (_, context) -> constructor.apply(context));
  }
}
