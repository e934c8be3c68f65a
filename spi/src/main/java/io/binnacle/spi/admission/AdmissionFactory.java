package io.binnacle.spi.admission;

import io.binnacle.spi.ExtensionFactory;

/// Creates an admission plugin.
public interface AdmissionFactory<C extends Record> extends ExtensionFactory<C, AdmissionPlugin> {

  /// Returns the plugin's place in the order of admission plugins: lower numbers are called first.
  /// The built-in plugins have kube-apiserver's order: most are below 3,000, admission policies and
  /// webhooks from 6,100 to 6,400, and `resource-quota` is at 9,000. By default other plugins are
  /// called before the policies and webhooks, which therefore see the changes of all plugins.
  default int order() {
    return 5_000;
  }

  /// Whether the plugin runs without being enabled, unless it is disabled.
  default boolean isOnByDefault() {
    return false;
  }

  /// Returns a factory that calls a function. The plugin runs if `--enable-admission-plugins` names
  /// it.
  static <C extends Record> AdmissionFactory<C> of(
      String name, Class<C> configType, Creator<C, AdmissionPlugin> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, AdmissionPlugin> creator)
        implements AdmissionFactory<C>, Delegating<C, AdmissionPlugin> {}
    return new Factory<>(name, configType, creator);
  }

  /// Like [#of], for a plugin that runs wherever its jar is installed, unless it is disabled. Use
  /// it for the rules on which the jar's controllers and APIs rely.
  static <C extends Record> AdmissionFactory<C> onByDefault(
      String name, Class<C> configType, Creator<C, AdmissionPlugin> creator) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, AdmissionPlugin> creator)
        implements AdmissionFactory<C>, Delegating<C, AdmissionPlugin> {
      @Override
      public boolean isOnByDefault() {
        return true;
      }
    }
    return new Factory<>(name, configType, creator);
  }
}
