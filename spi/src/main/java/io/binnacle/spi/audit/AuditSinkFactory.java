package io.binnacle.spi.audit;

import io.binnacle.spi.ExtensionFactory;

/// Creates an audit sink.
public interface AuditSinkFactory<C extends Record> extends ExtensionFactory<C, AuditSink> {

  /// Returns a factory that calls a function.
  static <C extends Record> AuditSinkFactory<C> of(
      String name, Class<C> configType, Creator<C, AuditSink> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, AuditSink> creator)
        implements AuditSinkFactory<C>, Delegating<C, AuditSink> {}
    return new Factory<>(name, configType, creator);
  }
}
