package io.binnacle.auth.serviceaccount;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Offers the authenticator `service-account`.
public final class ServiceAccountPlugin implements Plugin {
  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Factory());
  }

  /// The configuration; issuers, public keys and audiences come from the server.
  ///
  /// @param lookup whether a legacy token is valid only while its Secret still contains it
  public record Configuration(@Default("true") boolean lookup) {}

  private static final Logger LOG = LoggerFactory.getLogger(ServiceAccountPlugin.class);

  private static final class Factory implements AuthenticatorFactory<Configuration> {
    @Override
    public String name() {
      return "service-account";
    }

    @Override
    public Class<Configuration> configType() {
      return Configuration.class;
    }

    @Override
    public Authenticator create(Configuration configuration, PluginContext context)
        throws SpiException {
      if (context.tokenTrust().isEmpty()) {
        throw SpiException.misconfigured("this server does not issue service account tokens");
      }
      TokenMetrics metrics = TokenMetrics.of(context.kubernetesMeters());
      LegacyTokenValidator legacyValidator =
          new LegacyTokenValidator(
              context.objects(),
              context.clock(),
              (secret, day) -> label(context.client(), secret, day),
              metrics);
      return new ServiceAccountAuthenticator(
          new TokenVerifier(() -> context.tokenTrust().orElseThrow()),
          new TokenBindingValidator(context.objects(), context.clock()),
          configuration.lookup() ? Optional.of(legacyValidator) : Optional.empty(),
          metrics,
          context.clock());
    }

    private static void label(ControllerClient client, ObjectKey secret, String day) {
      ObjectValue labels = ObjectValue.of(LegacyTokenValidator.LAST_USED, Value.of(day));
      try {
        var _ =
            client.patch(
                GroupVersionResource.core("secrets"),
                secret,
                "",
                Patch.merge(ObjectValue.of("metadata", ObjectValue.of("labels", labels))));
      } catch (SpiException e) {
        LOG.atWarn()
            .addKeyValue("secret", secret)
            .addKeyValue("reason", e.getMessage())
            .log("cannot label a Secret with the date its token was last used");
      }
    }
  }
}
