package io.binnacle.auth.token;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import java.nio.file.Path;
import java.util.List;

/// Offers the authenticators `token-file` and `password-file`.
public final class TokenFilePlugin implements Plugin {
  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new TokenFactory(), new PasswordFactory());
  }

  /// @param file the credentials file. Each line is `token,user,uid,"group1,group2"`, with a
  ///   password in place of the token for basic authentication
  public record Configuration(Path file) {}

  private static final class TokenFactory implements AuthenticatorFactory<Configuration> {
    @Override
    public String name() {
      return "token-file";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authenticator create(Configuration configuration, PluginContext context) {
      return new TokenFileAuthenticator(configuration.file(), context);
    }
  }

  private static final class PasswordFactory implements AuthenticatorFactory<Configuration> {
    @Override
    public String name() {
      return "password-file";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authenticator create(Configuration configuration, PluginContext context) {
      return new PasswordFileAuthenticator(configuration.file(), context);
    }
  }
}
