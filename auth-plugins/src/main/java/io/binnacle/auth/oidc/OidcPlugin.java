package io.binnacle.auth.oidc;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import java.util.List;

/// Offers the authenticator `oidc`.
public final class OidcPlugin implements Plugin {
  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Factory());
  }

  private static final class Factory implements AuthenticatorFactory<OidcConfiguration> {
    @Override
    public String name() {
      return "oidc";
    }

    @Override
    public Class<OidcConfiguration> configType() {
      return OidcConfiguration.class;
    }

    @Override
    public Authenticator create(OidcConfiguration configuration, PluginContext context) {
      return new OidcAuthenticator(configuration, context);
    }
  }
}
