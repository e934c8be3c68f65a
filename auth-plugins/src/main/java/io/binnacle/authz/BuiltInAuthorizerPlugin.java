package io.binnacle.authz;

import io.binnacle.authz.abac.AbacAuthorizer;
import io.binnacle.authz.node.NodeAuthorizer;
import io.binnacle.authz.rbac.RbacAuthorizer;
import io.binnacle.authz.webhook.WebhookAuthorizer;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.AuthorizerFactory;
import java.util.List;
import java.util.function.Function;

/// Lists the authorizers.
public final class BuiltInAuthorizerPlugin implements Plugin {

  /// An empty configuration.
  public record NoSettings() {}

  @Override
  public List<AuthorizerFactory<?>> authorizers() {
    return List.of(
        new Factory<>("abac", AbacAuthorizer.Configuration.class, AbacAuthorizer::of),
        of("always-allow", _ -> new AlwaysAllowAuthorizer()),
        of("always-deny", _ -> new AlwaysDenyAuthorizer()),
        of("node", context -> new NodeAuthorizer(context.objects(), context.kubernetesFeatures())),
        of("rbac", context -> new RbacAuthorizer(context.objects(), context.kubernetesFeatures())),
        new Factory<>("webhook", WebhookAuthorizer.Configuration.class, WebhookAuthorizer::of));
  }

  private static AuthorizerFactory<?> of(
      String name, Function<PluginContext, Authorizer> constructor) {
    return new Factory<>(name, NoSettings.class, (_, context) -> constructor.apply(context));
  }

  private interface Constructor<C> {
    Authorizer create(C configuration, PluginContext context) throws SpiException;
  }

  private record Factory<C extends Record>(
      String name, Class<C> configType, Constructor<C> constructor)
      implements AuthorizerFactory<C> {
    @Override
    public Authorizer create(C configuration, PluginContext context) throws SpiException {
      return constructor.create(configuration, context);
    }
  }
}
