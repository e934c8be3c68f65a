package io.binnacle.authz;

import io.binnacle.authz.abac.AbacAuthorizer;
import io.binnacle.authz.node.NodeAuthorizer;
import io.binnacle.authz.rbac.RbacAuthorizer;
import io.binnacle.authz.webhook.WebhookAuthorizer;
import io.binnacle.spi.NoConfig;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.AuthorizerFactory;
import java.util.List;
import java.util.function.Function;

/// Lists the authorizers.
public final class BuiltInAuthorizerPlugin implements Plugin {

  @Override
  public List<AuthorizerFactory<?>> authorizers() {
    return List.of(
        AuthorizerFactory.of("abac", AbacAuthorizer.Configuration.class, AbacAuthorizer::of),
        of("always-allow", _ -> new AlwaysAllowAuthorizer()),
        of("always-deny", _ -> new AlwaysDenyAuthorizer()),
        of("node", context -> new NodeAuthorizer(context.objects(), context.kubernetesFeatures())),
        of("rbac", context -> new RbacAuthorizer(context.objects(), context.kubernetesFeatures())),
        AuthorizerFactory.of(
            "webhook", WebhookAuthorizer.Configuration.class, WebhookAuthorizer::of));
  }

  private static AuthorizerFactory<?> of(
      String name, Function<PluginContext, Authorizer> constructor) {
    return AuthorizerFactory.of(name, NoConfig.class, (_, context) -> constructor.apply(context));
  }
}
