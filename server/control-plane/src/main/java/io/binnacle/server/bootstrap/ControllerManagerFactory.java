package io.binnacle.server.bootstrap;

import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.controllermanager.ControllerDependencies;
import io.binnacle.controllermanager.ControllerManager;
import io.binnacle.controllermanager.EnabledController;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.storage.OpenStore;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the manager of the controllers that this server runs. Plugins provide the controllers.
final class ControllerManagerFactory {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerManagerFactory.class);

  private final Extensions extensions;
  private final Supplier<ResourceCatalog> catalog;
  private final ControllerCreator creator;

  ControllerManagerFactory(
      Extensions extensions, Supplier<ResourceCatalog> catalog, ControllerCreator creator) {
    this.creator = creator;
    this.extensions = extensions;
    this.catalog = catalog;
  }

  /// Returns the manager of the controllers; empty if this server runs none.
  ///
  /// @param dependencies what the controllers need to run
  /// @param identity identifies this server in the Leases of the controllers
  Optional<ControllerManager> create(
      OpenStore storage, ControllerDependencies dependencies, String identity) throws SpiException {
    List<EnabledController> controllers =
        enabledControllers(storage.controllers(), storage.leadership().versions());
    return controllers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ControllerManager(
                controllers,
                dependencies,
                storage.leadership(),
                storage.leadership().candidate(),
                identity));
  }

  private List<EnabledController> enabledControllers(
      List<ExtensionChoice> choices, ServerVersions servers) throws SpiException {
    List<EnabledController> controllers = new ArrayList<>();
    for (ExtensionChoice choice : choices) {
      if (extensions.plugins().factory(ExtensionPoint.CONTROLLERS, choice)
              instanceof ControllerFactory<?> factory
          && factory.appliesTo(catalog.get().features())) {
        controllers.add(
            new EnabledController(
                choice.name(),
                factory.leaseName(),
                factory.eventComponent(),
                factory.mayStandBy() && !createsSchedulerPlugins(choice),
                resource ->
                    isDisabled(resource)
                        && !ControllerOptions.NEVER_SKIPPED.contains(choice.name()),
                ControllerOptions.PAUSED_BETWEEN_VERSIONS.contains(choice.name())
                    ? pauseBetweenVersions(choice.name(), servers)
                    : () -> false,
                (informers, fence) -> creator.create(choice, factory, informers, fence),
                // Built-in controllers watch optional APIs on purpose.
                extensions.plugins().pluginOf(ExtensionPoint.CONTROLLERS, choice).isBuiltIn()
                    ? _ -> {}
                    : new UnservedResourceWarning(choice.name(), catalog)::log));
      }
    }
    return controllers;
  }

  /// The SPI promises scheduler plugins that only the leader creates them.
  private boolean createsSchedulerPlugins(ExtensionChoice choice) {
    return choice.name().equals(ControllerOptions.SCHEDULER)
        && !extensions.plugins().names(ExtensionPoint.SCHEDULING).isEmpty();
  }

  /// Returns whether a controller must wait for now, and logs the start of each pause.
  private static BooleanSupplier pauseBetweenVersions(String controller, ServerVersions servers) {
    AtomicBoolean wasPaused = new AtomicBoolean();
    // Each waiting key asks, and each check sends a request to every member.
    AtomicReference<Deadline> nextCheck = new AtomicReference<>(Deadline.after(Duration.ZERO));
    return () -> {
      if (wasPaused.get() && !nextCheck.get().passed()) {
        return true;
      }
      try {
        boolean isPaused = !servers.areSettled();
        if (isPaused) {
          nextCheck.set(Deadline.after(Duration.ofSeconds(1)));
        }
        if (!wasPaused.getAndSet(isPaused) && isPaused) {
          LOG.atInfo()
              .addKeyValue("controller", controller)
              .log(
                  "pausing a controller until all running servers serve the cluster's Kubernetes"
                      + " version");
        }
        return isPaused;
      } catch (StorageException unavailable) {
        return true;
      }
    };
  }

  /// Whether a resource is built in, and disabled in all of its versions.
  private boolean isDisabled(GroupVersionResource resource) {
    ResourceCatalog current = catalog.get();
    return current
        .find(resource)
        .filter(found -> current.enabled().equivalents(found).isEmpty())
        .isPresent();
  }
}
