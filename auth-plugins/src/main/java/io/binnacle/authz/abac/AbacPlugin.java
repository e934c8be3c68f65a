package io.binnacle.authz.abac;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.AuthorizerFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Offers the authorizer `abac`.
public final class AbacPlugin implements Plugin {
  @Override
  public List<AuthorizerFactory<?>> authorizers() {
    return List.of(new Factory());
  }

  /// @param policyFile the policy file, with one policy per line; required
  public record Configuration(Optional<Path> policyFile) {}

  private static final class Factory implements AuthorizerFactory<Configuration> {
    @Override
    public String name() {
      return "abac";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authorizer create(Configuration configuration, PluginContext context)
        throws SpiException {
      Path file =
          configuration
              .policyFile()
              .orElseThrow(
                  () ->
                      SpiException.misconfigured(
                          "authorization-mode ABAC's authorization policy file not passed; set"
                              + " --authorization-policy-file"));
      return new AbacAuthorizer(file, context);
    }
  }
}
