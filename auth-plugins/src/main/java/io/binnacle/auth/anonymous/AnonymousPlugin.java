package io.binnacle.auth.anonymous;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Offers the authenticator `anonymous`, which authenticates requests without credentials as the
/// user `system:anonymous`.
public final class AnonymousPlugin implements Plugin {
  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Factory());
  }

  /// @param configFile an AuthenticationConfiguration file, whose `anonymous` section can limit
  ///   anonymous requests to certain paths
  /// @param enabled whether to accept anonymous requests (`--anonymous-auth`); must be unset if the
  ///   file has an `anonymous` section
  public record Configuration(Optional<Path> configFile, Optional<Boolean> enabled) {}

  private static final class Factory implements AuthenticatorFactory<Configuration> {
    @Override
    public String name() {
      return "anonymous";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authenticator create(Configuration configuration, PluginContext context) {
      return new AnonymousAuthenticator(configuration, context);
    }
  }
}
