package io.binnacle.authz.alwaysdeny;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.AuthorizerFactory;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// Offers the authorizer `always-deny`. In spite of its name, which is kube-apiserver's, it has no
/// opinion: authorizers after it may still allow a request.
public final class AlwaysDenyPlugin implements Plugin {
  @Override
  public List<AuthorizerFactory<?>> authorizers() {
    return List.of(new Factory());
  }

  /// An empty configuration.
  public record Configuration() {}

  private static final class Factory implements AuthorizerFactory<Configuration> {
    @Override
    public String name() {
      return "always-deny";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authorizer create(Configuration configuration, PluginContext context) {
      return new AlwaysDeny();
    }
  }

  private static final class AlwaysDeny implements Authorizer {
    @Override
    public Decision authorize(AccessRequest request) {
      return new Decision.NoOpinion("Everything is forbidden.");
    }

    @Override
    public RuleSet rulesFor(UserInfo user, String namespace) {
      return new RuleSet(List.of(), List.of(), /* complete= */ true, "");
    }
  }
}
