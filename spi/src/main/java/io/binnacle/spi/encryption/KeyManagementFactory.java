package io.binnacle.spi.encryption;

import io.binnacle.spi.ExtensionFactory;

/// Creates an extension that wraps data-encryption keys.
public interface KeyManagementFactory<C extends Record> extends ExtensionFactory<C, KeyManagement> {

  /// Returns a factory that calls a function.
  static <C extends Record> KeyManagementFactory<C> of(
      String name, Class<C> configType, Creator<C, KeyManagement> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, KeyManagement> creator)
        implements KeyManagementFactory<C>, Delegating<C, KeyManagement> {}
    return new Factory<>(name, configType, creator);
  }
}
