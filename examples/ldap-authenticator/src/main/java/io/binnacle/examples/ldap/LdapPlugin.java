package io.binnacle.examples.ldap;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import java.util.List;

/// Offers the authenticator `ldap`.
public final class LdapPlugin implements Plugin {
  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(new Factory());
  }

  private static final class Factory implements AuthenticatorFactory<LdapConfig> {
    @Override
    public String name() {
      return "ldap";
    }

    @Override
    public Class<LdapConfig> configType() {
      return LdapConfig.class;
    }

    @Override
    public Authenticator create(LdapConfig config, PluginContext context) {
      return new LdapAuthenticator(config, context);
    }
  }
}
