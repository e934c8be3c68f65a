package io.binnacle.server.extension;

import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SharedService;
import io.binnacle.spi.SpiException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The services that the extensions of each plugin share. Thread-safe.
final class SharedServices implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedServices.class);

  private final PluginRegistry plugins;
  private final boolean starts;
  private final IdentityHashMap<SharedService<?, ?>, Object> instances = new IdentityHashMap<>();
  private final Set<SharedService<?, ?>> beingCreated =
      Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Started> started = new ArrayDeque<>();

  private record Started(String plugin, Lifecycle service, ClassLoader classLoader) {}

  /// @param starts false for a server that is only checked
  SharedServices(PluginRegistry plugins, boolean starts) {
    this.plugins = plugins;
    this.starts = starts;
  }

  /// @param context for the service, if it has to be created
  @SuppressWarnings("unchecked") // The service's own creator has made the instance.
  synchronized <C extends Record, S> S get(
      LoadedPlugin plugin, SharedService<C, S> service, Supplier<PluginContext> context)
      throws SpiException {
    Object known = instances.get(service);
    if (known != null) {
      return (S) known;
    }
    if (!beingCreated.add(service)) {
      throw SpiException.misconfigured(
          "the services of the plugin \"" + plugin.name() + "\" need each other in a cycle");
    }
    try {
      S created =
          service.creator().create(plugins.settingsOf(plugin, service.configType()), context.get());
      if (starts && created instanceof Lifecycle lifecycle) {
        start(new Started(plugin.name(), lifecycle, service.creator().getClass().getClassLoader()));
      } else if (!starts && created instanceof Checkable checkable) {
        checkable.check();
      }
      instances.put(service, created);
      return created;
    } finally {
      beingCreated.remove(service);
    }
  }

  private void start(Started entry) throws SpiException {
    try {
      entry.service().start();
    } catch (SpiException | RuntimeException | LinkageError e) {
      close(entry);
      throw e;
    }
    started.push(entry);
  }

  /// Closes the services in reverse order, so that each outlives those that use it.
  @Override
  public synchronized void close() {
    while (!started.isEmpty()) {
      close(started.pop());
    }
  }

  private static void close(Started entry) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(entry.classLoader());
    try {
      entry.service().close();
    } catch (RuntimeException | LinkageError defect) {
      LOG.atWarn()
          .setCause(defect)
          .addKeyValue("plugin", entry.plugin())
          .log("cannot close a service of a plugin");
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
