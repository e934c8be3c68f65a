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
}
