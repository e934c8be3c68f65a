package io.binnacle.spi.authorization;

import io.binnacle.spi.ExtensionFactory;

/// Creates an authorizer. Authorizers are called in the order of the configuration.
public interface AuthorizerFactory<C extends Record> extends ExtensionFactory<C, Authorizer> {

  /// Returns a factory that calls a function.
  static <C extends Record> AuthorizerFactory<C> of(
      String name, Class<C> configType, Creator<C, Authorizer> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, Authorizer> creator)
        implements AuthorizerFactory<C>, Delegating<C, Authorizer> {}
    return new Factory<>(name, configType, creator);
  }
}
