package io.binnacle.examples.ldap;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import java.util.List;

/// Offers the authenticator `ldap`.
public final class LdapPlugin implements Plugin {
  @Override
  public Class<LdapConfig> configType() {
    return LdapConfig.class;
  }

  @Override
  public List<AuthenticatorFactory<?>> authenticators() {
    return List.of(AuthenticatorFactory.of("ldap", LdapConfig.class, LdapAuthenticator::new));
  }
}
