package io.binnacle.controllers.cluster;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// An authenticator that takes everybody for an administrator.
public final class Administrators implements Plugin {
  static final String NAME = "administrators";

  /// Nothing to configure.
  public record Config() {}

  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Factory());
  }

  private static final class Factory implements AuthenticatorFactory<Config> {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public Authenticator create(Config config, PluginContext context) {
      return _ -> new AuthenticationResult.Authenticated(UserInfo.of("admin", UserInfo.MASTERS));
    }
  }
}
