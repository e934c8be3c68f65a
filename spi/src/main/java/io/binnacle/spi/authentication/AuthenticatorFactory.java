package io.binnacle.spi.authentication;

import io.binnacle.spi.ExtensionFactory;

/// Creates an authenticator. Authenticators are called in the order of the configuration.
public interface AuthenticatorFactory<C extends Record> extends ExtensionFactory<C, Authenticator> {

  /// Returns a factory that calls a function.
  static <C extends Record> AuthenticatorFactory<C> of(
      String name, Class<C> configType, Creator<C, Authenticator> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, Authenticator> creator)
        implements AuthenticatorFactory<C>, Delegating<C, Authenticator> {}
    return new Factory<>(name, configType, creator);
  }
}
