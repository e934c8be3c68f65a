package io.binnacle.spi;

import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.api.ApiFactory;
import io.binnacle.spi.audit.AuditSinkFactory;
import io.binnacle.spi.authentication.AuthenticatorFactory;
import io.binnacle.spi.authorization.AuthorizerFactory;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.encryption.KeyManagementFactory;
import io.binnacle.spi.scheduler.SchedulerPluginFactory;
import io.binnacle.spi.storage.StorageEngineFactory;
import io.binnacle.spi.storage.StorageFactory;
import java.util.List;

/// The entry point of a plugin's jar: lists the extensions that it provides. The server looks up no
/// other type with `ServiceLoader`.
///
/// An implementation is public, has a public constructor without parameters and without effects,
/// and is named in `META-INF/services/io.binnacle.spi.Plugin`. Each method returns the factories
/// for one extension point, or an empty list. New versions of the SPI add extension points as
/// default methods.
///
/// The jar's manifest is read before any class is loaded: `Binnacle-Plugin` (the name),
/// `Binnacle-Plugin-Version` and `Binnacle-Spi` (the [SpiVersion] it was built for).
///
/// During calls into a plugin, the thread's context class loader is the plugin's. Most calls arrive
/// on short-lived virtual threads, so do not keep state in thread locals.
///
/// ```java
/// public final class TeamsPlugin implements Plugin {
///   public record Config(@Default("10") int maxPods) {}
///
///   public Class<Config> configType() {
///     return Config.class;
///   }
///
///   public List<AdmissionFactory<?>> admission() {
///     return List.of(
///         AdmissionFactory.onByDefault("teams", Config.class, (config, _) -> new Limits(config)));
///   }
///
///   public List<ControllerFactory<?>> controllers() {
///     return List.of(ControllerFactory.of("teams", Config.class, TeamController::new));
///   }
/// }
/// ```
public interface Plugin {

  /// Returns the record of the plugin's settings, which the server reads from the section
  /// `plugins.NAME`. Every factory and every [SharedService] with this type gets them. A store
  /// needs another type, because its settings belong to one server. [ExtensionDefinition] describes
  /// such a record.
  default Class<? extends Record> configType() {
    return NoConfig.class;
  }

  /// Returns the files in the jar with the objects that the plugin needs, such as its CRDs and
  /// roles. Each has YAML documents or JSON. A name is resolved as by `Class.getResource`, so
  /// `manifests.yaml` is in the package of this class.
  ///
  /// The server labels the objects and applies them at startup. It upgrades them when all servers
  /// have a higher `Binnacle-Plugin-Version`, and then deletes those that are no longer listed,
  /// except CRDs, Namespaces, volumes and claims. It never downgrades them unasked. `binnacle
  /// plugins uninstall` deletes them.
  default List<String> manifests() {
    return List.of();
  }

  /// Returns the stores that are replicated, or shared by several servers.
  default List<StorageFactory<?>> storage() {
    return List.of();
  }

  /// Returns the stores for one machine, which the server builds on an engine.
  default List<StorageEngineFactory<?>> storageEngines() {
    return List.of();
  }

  default List<AuthenticatorFactory<?>> authenticators() {
    return List.of();
  }

  default List<AuthorizerFactory<?>> authorizers() {
    return List.of();
  }

  default List<AdmissionFactory<?>> admission() {
    return List.of();
  }

  default List<KeyManagementFactory<?>> keyManagement() {
    return List.of();
  }

  default List<AuditSinkFactory<?>> auditSinks() {
    return List.of();
  }

  default List<ControllerFactory<?>> controllers() {
    return List.of();
  }

  /// Returns the filter and score plugins for the scheduler.
  default List<SchedulerPluginFactory<?>> schedulerPlugins() {
    return List.of();
  }

  /// Returns the extensions that serve API requests.
  default List<ApiFactory<?>> apis() {
    return List.of();
  }
}
