package io.binnacle.kernel.plugin;

import io.binnacle.spi.ExtensionDefinition;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.api.ApiExtension;
import io.binnacle.spi.audit.AuditSink;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.encryption.KeyManagement;
import io.binnacle.spi.scheduler.SchedulerPlugin;
import io.binnacle.spi.storage.StorageBackend;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// A kind of extension that plugins can provide, such as stores or authorizers.
///
/// @param <T> the interface of the extensions
/// @param key the section of the configuration file that holds the extensions' own sections
/// @param title the name of one extension of this kind in messages
/// @param type the interface of the extensions
/// @param factories returns a plugin's factories for this kind
public record ExtensionPoint<T>(
    String key,
    String title,
    Class<T> type,
    Function<Plugin, ? extends List<? extends ExtensionDefinition<?>>> factories) {

  public static final ExtensionPoint<StorageBackend> STORAGE =
      new ExtensionPoint<>(
          "storage",
          "store",
          StorageBackend.class,
          plugin ->
              Stream.<ExtensionDefinition<?>>concat(
                      plugin.storage().stream(), plugin.storageEngines().stream())
                  .toList());
  public static final ExtensionPoint<Authenticator> AUTHENTICATION =
      new ExtensionPoint<>(
          "authentication", "authenticator", Authenticator.class, Plugin::authenticators);
  public static final ExtensionPoint<Authorizer> AUTHORIZATION =
      new ExtensionPoint<>("authorization", "authorizer", Authorizer.class, Plugin::authorizers);
  public static final ExtensionPoint<AdmissionPlugin> ADMISSION =
      new ExtensionPoint<>(
          "admission", "admission plugin", AdmissionPlugin.class, Plugin::admission);
  public static final ExtensionPoint<KeyManagement> ENCRYPTION =
      new ExtensionPoint<>(
          "encryption", "key provider", KeyManagement.class, Plugin::keyManagement);
  public static final ExtensionPoint<AuditSink> AUDIT =
      new ExtensionPoint<>("audit", "audit sink", AuditSink.class, Plugin::auditSinks);
  public static final ExtensionPoint<Controller> CONTROLLERS =
      new ExtensionPoint<>("controllers", "controller", Controller.class, Plugin::controllers);

  public static final ExtensionPoint<SchedulerPlugin> SCHEDULING =
      new ExtensionPoint<>(
          "scheduling", "scheduler plugin", SchedulerPlugin.class, Plugin::schedulerPlugins);

  public static final ExtensionPoint<ApiExtension> APIS =
      new ExtensionPoint<>("apis", "API extension", ApiExtension.class, Plugin::apis);

  /// Not an extension point, but its sections are read like theirs: see [PluginSections].
  public static final ExtensionPoint<Plugin> PLUGINS =
      new ExtensionPoint<>("plugins", "plugin", Plugin.class, _ -> List.of());

  /// Every extension point, in the order in which a server creates the extensions.
  public static final List<ExtensionPoint<?>> ALL =
      List.of(
          ENCRYPTION,
          STORAGE,
          AUDIT,
          AUTHORIZATION,
          AUTHENTICATION,
          ADMISSION,
          APIS,
          CONTROLLERS,
          SCHEDULING);

  /// Those with a section in the configuration file. A scheduler's profile configures its plugins.
  public static final List<ExtensionPoint<?>> WITH_SECTION =
      Stream.concat(ALL.stream().filter(point -> !point.equals(SCHEDULING)), Stream.of(PLUGINS))
          .toList();

  @Override
  public String toString() {
    return key;
  }
}
